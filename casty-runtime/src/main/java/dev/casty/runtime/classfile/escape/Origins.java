package dev.casty.runtime.classfile.escape;

/** The set of places from which a value in a method may come. */
record Origins(long bits) {
    /** Null or an unmodifiable collection, which can be shared without harm. */
    static final Origins NONE = new Origins(0);

    /** Anything that the analysis doesn't follow, and that other code may therefore refer to. */
    static final Origins UNKNOWN = new Origins(1);

    static final Origins ACTOR = new Origins(1 << 1);

    /** The value that the analyzed field had when the method began. */
    static final Origins FIELD = new Origins(1 << 2);

    /** In a {@link Summary}: a collection that the method has created, and that only its result refers to. */
    static final Origins CREATED = new Origins(1 << 3);

    /** In a {@link Summary}: a collection that the method has created and assigned to the field. */
    static final Origins ASSIGNED = new Origins(1 << 4);

    /** A collection that was created, assigned to the field, and also given to other code. */
    static final Origins SHARED = new Origins(1 << 5);

    private static final int FIRST_OPERAND = 6;
    private static final int FIRST_SITE = 21;

    static final Origins OPERANDS = new Origins((1L << FIRST_SITE) - (1L << FIRST_OPERAND));
    static final Origins SITES = new Origins(-1L << FIRST_SITE);

    /** The receiver or argument in a slot. The slots beyond the limit count as one, which only loses precision. */
    static Origins operand(int slot) {
        return new Origins(1L << Math.min(FIRST_OPERAND + slot, FIRST_SITE - 1));
    }

    /** The collections that one instruction creates. The sites beyond the limit count as one too. */
    static Origins site(int number) {
        return new Origins(1L << Math.min(FIRST_SITE + number, Long.SIZE - 1));
    }

    Origins or(Origins other) {
        return new Origins(bits | other.bits);
    }

    Origins only(Origins other) {
        return new Origins(bits & other.bits);
    }

    Origins without(Origins other) {
        return new Origins(bits & ~other.bits);
    }

    /** Substitutes a replacement for the given origins, if this set has any of them. */
    Origins replacing(Origins replaced, Origins replacement) {
        return overlaps(replaced) ? without(replaced).or(replacement) : this;
    }

    boolean overlaps(Origins other) {
        return (bits & other.bits) != 0;
    }

    boolean isEmpty() {
        return bits == 0;
    }
}
