package dev.casty.processor.model.type;

import java.util.List;
import java.util.Optional;

/**
 * The rule by which a permitted subtype with a qualified stable name still reads values that were stored under its
 * simple name. A class gets such a name when it is also a message or an event. The runtime's signature check applies
 * the same rule.
 */
public final class SubtypeNames {
    private SubtypeNames() {}

    /** Returns whether a name has neither a package nor an enclosing class. */
    public static boolean isSimple(String name) {
        return simple(name).equals(name);
    }

    /** Returns the other name that a subtype reads, unless that name could mean one of the other subtypes. */
    public static Optional<String> alias(String name, List<String> subtypes) {
        var simple = simple(name);
        boolean isUnique = subtypes.stream()
                .noneMatch(each -> !each.equals(name) && simple(each).equals(simple));
        return isUnique && !simple.equals(name) && !simple.isEmpty() ? Optional.of(simple) : Optional.empty();
    }

    /** Returns a name without its package and enclosing classes. */
    public static String simple(String name) {
        return name.substring(Math.max(name.lastIndexOf('.'), name.lastIndexOf('$')) + 1);
    }
}
