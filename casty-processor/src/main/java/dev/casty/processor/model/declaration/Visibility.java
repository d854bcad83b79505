package dev.casty.processor.model.declaration;

/** The Java access levels, from widest to narrowest. */
public enum Visibility {
    PUBLIC,
    PROTECTED,
    PACKAGE,
    PRIVATE;

    /** Returns the narrower of the two. */
    public Visibility narrower(Visibility other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
