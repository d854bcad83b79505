package dev.casty.tests.classes;

import java.util.Arrays;

/** Where a field gets its first value. In a hook or a handler, it does so only if it is null. */
enum Place {
    INITIALIZER,
    INITIALIZER_BLOCK,
    CONSTRUCTOR,
    ON_START,
    HANDLER;

    /** Chooses a place that runs during construction. */
    static Place early(Part part) {
        return choose(part, INITIALIZER, INITIALIZER, INITIALIZER_BLOCK, CONSTRUCTOR);
    }

    /** Call this before the part adds members, because it may move the part to another class. */
    static Place choose(Part part, Place... places) {
        var place = valueOf(part.variant(Arrays.stream(places).map(Place::name).toArray(String[]::new)));
        if (place == ON_START) {
            part.moveToStartHook();
        }
        return place;
    }

    /** Returns {@code final} for some of the fields that can have this modifier. */
    String modifier(Part part) {
        return this != ON_START
                        && this != HANDLER
                        && part.variant("final", "non-final", "non-final").equals("final")
                ? "final "
                : "";
    }
}
