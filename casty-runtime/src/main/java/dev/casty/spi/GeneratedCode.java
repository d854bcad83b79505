package dev.casty.spi;

import java.util.List;

/**
 * The version of the contract between generated code and the runtime. Generated code has the rules of its annotation
 * processor built in, such as what a saga's step may affect, so the runtime refuses any other version even if it links.
 *
 * @since 0.1.0
 */
public final class GeneratedCode {
    /** Raise this, and its twin in the processor's {@code RuntimeTypes}, whenever existing generated code would be wrong. */
    public static final int VERSION = 1;

    /** The version of code that passes none to its base class. */
    public static final int UNVERSIONED = 0;

    private GeneratedCode() {}

    /** Throws an {@link Error}, because the JVM would wrap an exception from a static initializer in one without a message. */
    static void requireCurrent(Class<?> generated, int version) {
        if (version != VERSION) {
            throw new IncompatibleClassChangeError(describeMismatch(List.of(generated.getName())));
        }
    }

    /** Returns the error message for generated classes that have another version. */
    public static String describeMismatch(List<String> classes) {
        return "generated code of another version of Casty can't run: recompile " + String.join(", ", classes)
                + " from the annotated sources, in a clean build whose casty-processor has the version of"
                + " casty-runtime";
    }
}
