package dev.casty.processor.model;

/**
 * The version of the defaults with which a class runs; see {@code docs/reference/upgrading.md}.
 *
 * @param version as the user wrote it, so it may be unknown
 */
public record Defaults(int version, Source source) {
    /** The oldest version. */
    public static final int ORIGINAL = 1;

    public static final int LATEST = 3;

    public static final Defaults IMPLICIT = new Defaults(LATEST, Source.NONE);

    /** The version of an actor with operations that selects none, which never changes either. */
    public static final Defaults OF_METHODS = new Defaults(3, Source.METHODS);

    /** The place where the version was selected, in order of precedence. */
    public enum Source {
        /** The element {@code defaults} of {@code @Actor} or {@code @Saga}. */
        ANNOTATION,
        /** {@code -Acasty.defaults}. */
        OPTION,
        /** {@code methods = true}. */
        METHODS,
        NONE
    }

    public boolean isKnown() {
        return version >= ORIGINAL && version <= LATEST;
    }

    public boolean isImplicit() {
        return source == Source.NONE;
    }
}
