package dev.casty.runtime.classfile.initial;

/** Whether a value would be the same if the constructor ran again with the same arguments. Later constants take precedence. */
public enum Variability {
    /** It is computed from constants, the arguments and the fields of other objects. */
    FIXED,
    /** It depends on code that can't be read, or on an object that the constructor changes. */
    UNKNOWN,
    /** It depends on the time of day or on a random number, so two equal values prove nothing. */
    CHANGING;

    Variability or(Variability other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
