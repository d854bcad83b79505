package dev.casty.tests.editors.edits;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The classes of a generated application, and the random choices among them. */
final class Application {
    final SplittableRandom random;

    /** Whether a first version has been built. */
    boolean isBuilt;

    private final List<Declared> classes = new ArrayList<>();
    private final Layout layout;
    private int names;

    Application(SplittableRandom random, Layout layout) {
        this.random = random;
        this.layout = layout;
    }

    String newName(String prefix) {
        return prefix + ++names;
    }

    Place anyPlace() {
        return Place.values()[random.nextInt(Place.values().length)];
    }

    <T extends Declared> T add(T type) {
        classes.add(type);
        return type;
    }

    <T extends Declared> Optional<T> any(Class<T> kind) {
        return any(kind, _ -> true);
    }

    <T extends Declared> Optional<T> any(Class<T> kind, Predicate<? super T> filter) {
        var candidates = classes.stream()
                .filter(each -> kind.isInstance(each) && each.exists())
                .map(kind::cast)
                .filter(filter)
                .toList();
        return candidates.isEmpty() ? Optional.empty() : Optional.of(candidates.get(random.nextInt(candidates.size())));
    }

    /** Returns a class that the other one may use. It is never a message, which belongs to its actor. */
    <T extends Declared> Optional<T> anyFor(Declared user, Class<T> kind) {
        return any(kind, each -> each != user && !(each instanceof MessageClass) && user.place.mayUse(each.place));
    }

    /** Returns a message that a class may send. */
    Optional<MessageClass> anyMessageFor(Declared user) {
        return any(MessageClass.class, each -> user.place.mayUse(each.place));
    }

    /**
     * No build tool compiles an actor again because a package of another module has gained a class that nothing in the
     * actor's module names. The manual tells users to declare such an exception.
     */
    boolean isUntracked(Declared type) {
        return isBuilt && type instanceof ExceptionClass && layout.isInLibrary(type.place);
    }

    /** Returns the source texts by their paths in the workspace. */
    Map<String, String> files() {
        var files = new TreeMap<String, String>();
        for (var each : classes) {
            if (each.exists() && each.isTopLevel()) {
                files.put(layout.pathOf(each), SourceText.of(each, layout));
            }
        }
        return files;
    }
}
