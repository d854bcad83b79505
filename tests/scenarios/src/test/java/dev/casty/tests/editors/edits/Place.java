package dev.casty.tests.editors.edits;

/** A package of the application. If there are two modules, the first two packages are in the library. */
enum Place {
    MONEY,
    RULES,
    CARTS,
    ORDERS;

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
