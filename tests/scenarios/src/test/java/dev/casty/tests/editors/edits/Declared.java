package dev.casty.tests.editors.edits;

/** A class of the application. Others refer to the object, so that a rename or a move reaches all their files. */
abstract class Declared {
    String name;
    Place place;

    /** A deleted class is left out wherever it was used. */
    boolean isDeleted;

    Declared(String name, Place place) {
        this.name = name;
        this.place = place;
    }

    /** Whether the class has its own file. */
    boolean isTopLevel() {
        return true;
    }

    boolean exists() {
        return !isDeleted;
    }

    /** Returns the name by which a file refers to this class. */
    String in(SourceText file) {
        return file.use(place, name);
    }

    abstract String source(SourceText file);

    @Override
    public String toString() {
        return name;
    }
}
