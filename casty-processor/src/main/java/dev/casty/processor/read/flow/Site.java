package dev.casty.processor.read.flow;

import dev.casty.processor.read.source.Tokens;
import java.util.List;

/** Stands for the objects that come from one place in the source. Sites are compared by identity. */
public final class Site {
    private static final Tokens NO_CODE = new Tokens(List.of());

    /** The actor itself. */
    public static final Site ACTOR = unknown();

    private final String collectionClass;
    private final Tokens code;

    private Site(String collectionClass, Tokens code) {
        this.collectionClass = collectionClass;
        this.code = code;
    }

    /** Returns a site for an object that exists before the code runs, such as an argument. */
    static Site unknown() {
        return new Site("", NO_CODE);
    }

    /** Returns a site for the result of an expression that is not understood. */
    static Site resultOf(Tokens expression) {
        return new Site("", expression);
    }

    /** Returns a site that creates an array or a JDK collection, with these constructor arguments. */
    static Site creating(String collectionClass, Tokens arguments) {
        return new Site(collectionClass, arguments);
    }

    /** Whether the site is known to create a new array or JDK collection. */
    public boolean isCreation() {
        return !collectionClass.isEmpty();
    }

    boolean createsMap() {
        return collectionClass.endsWith("Map");
    }

    /** Returns the simple name of the class that the site creates; empty if it is not a creation. */
    public String collectionClass() {
        return collectionClass;
    }

    /** Returns the arguments of a creation, or else the expression, if there is one. */
    public Tokens code() {
        return code;
    }
}
