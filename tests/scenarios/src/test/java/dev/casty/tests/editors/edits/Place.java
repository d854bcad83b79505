package dev.casty.tests.editors.edits;

import java.util.Locale;

/** A package of the application. If there are two modules, the first two packages are in the library. */
enum Place {
    MONEY,
    RULES,
    CARTS,
    ORDERS;

    String packageName() {
        return "com.shop." + name().toLowerCase(Locale.ROOT);
    }

    boolean isInLibrary() {
        return compareTo(CARTS) < 0;
    }

    boolean mayUse(Place other) {
        return !isInLibrary() || other.isInLibrary();
    }

    /** Returns the other package of the same module. */
    Place neighbor() {
        return values()[ordinal() ^ 1];
    }
}
