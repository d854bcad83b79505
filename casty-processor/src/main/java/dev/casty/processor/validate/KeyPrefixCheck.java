package dev.casty.processor.validate;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.KeyModel;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Detects keyed classes of one module whose actors could have the same name. That is also the case if one prefix
 * continues another after a hyphen: {@code cart-item-7} could be the cart {@code item-7}.
 */
public final class KeyPrefixCheck {

    private final Map<ClassName, String> prefixes = new TreeMap<>();

    /** Registers an actor of the module that this compilation doesn't include. */
    public void addUnchanged(ClassName actor, String prefix) {
        prefixes.put(actor, prefix);
    }

    /** Registers an actor and returns its collision with an earlier one. Adding the same actor again is harmless. */
    public List<Violation> add(ActorModel actor) {
        if (!actor.resolved() || actor.mayShareNames() || !(actor.key() instanceof KeyModel.Keyed keyed)) {
            return List.of();
        }
        var name = actor.name();
        var prefix = keyed.prefix().value();
        prefixes.put(name, prefix);
        return prefixes.entrySet().stream()
                .filter(other -> !other.getKey().equals(name) && overlap(prefix + "-", other.getValue() + "-"))
                .limit(1)
                .map(other -> Violation.of(
                                Code.PREFIX_COLLISION,
                                keyed.prefix().origin(),
                                "the prefix \"" + prefix + "\" of " + name.canonicalName() + " overlaps the prefix \""
                                        + other.getValue() + "\" of "
                                        + other.getKey().canonicalName())
                        .because("actors of the two classes could have the same name, and would then share a state")
                        .help("change one of the prefixes; a class that already has stored states must keep its own"))
                .toList();
    }

    private static boolean overlap(String one, String other) {
        return one.startsWith(other) || other.startsWith(one);
    }
}
