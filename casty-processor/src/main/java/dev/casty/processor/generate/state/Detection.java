package dev.casty.processor.generate.state;

import dev.casty.processor.model.Durability.Field;
import dev.casty.processor.model.Durability.Sharing;
import dev.casty.processor.model.type.Immutability;
import dev.casty.processor.model.type.JdkTypes;
import dev.casty.processor.model.type.TypeShape.Plain;
import dev.casty.processor.model.type.TypeTable;
import java.util.Optional;

/**
 * The strategies for detecting that a persisted field has changed. Each field gets the cheapest one that detects every
 * change. The constant names match those of {@code dev.casty.spi.Detection}.
 */
public enum Detection {
    BITS("compared by its bits"),
    IDENTITY("compared when another object is assigned"),
    EDITS("records its own edits"),
    ENCODING("encoded after each message, and its bytes compared");

    private final String label;

    Detection(String label) {
        this.label = label;
    }

    /** Returns the description that appears in {@code META-INF/casty} and in the state report. */
    public String label() {
        return label;
    }

    public static Detection of(TypeTable types, Field field) {
        if (field.type().isPrimitive()) {
            return BITS;
        }
        if (Immutability.isImmutable(types, field.type())) {
            return IDENTITY;
        }
        return isWrapped(types, field) && hasOwnEditsAndValues(types, field) ? EDITS : ENCODING;
    }

    /** Describes how the runtime detects a field's changes. */
    public static String describe(TypeTable types, Field field) {
        var detection = of(types, field);
        if (detection != ENCODING || collection(types, field).isEmpty()) {
            return detection.label;
        } else if (isWrapped(types, field)) {
            return EDITS.label + " while its elements are immutable";
        }
        return mayHaveImmutableElements(types, field)
                ? "compared element by element after each message"
                : "encoded after each message, and its elements compared";
    }

    /** Returns whether the field's collection is replaced by a wrapper that logs its edits. */
    static boolean isWrapped(TypeTable types, Field field) {
        return !field.isFinal() && field.sharing() == Sharing.NONE && isTrackable(types, field);
    }

    /** Refs as keys don't count, because only their encodings show whether two of them would become one. */
    static boolean mayHaveImmutableElements(TypeTable types, Field field) {
        return collection(types, field)
                .filter(plain ->
                        plain.arguments().stream().allMatch(each -> Immutability.mayBeImmutable(types, each, true)))
                .filter(plain -> !JdkTypes.isKeyed(plain.name())
                        || Immutability.mayBeImmutable(types, plain.arguments().getFirst(), false))
                .isPresent();
    }

    /**
     * Returns whether a field is compared after each message only because, being final, it can't be replaced by a
     * tracked collection.
     */
    public static boolean isUntrackedBecauseFinal(TypeTable types, Field field) {
        return field.isFinal() && field.sharing() == Sharing.NONE && isTrackable(types, field);
    }

    /** Returns whether a field is compared after each message only because another object could bypass the tracking. */
    public static boolean isUntrackedBecauseShared(TypeTable types, Field field) {
        return !field.isFinal() && field.sharing() != Sharing.NONE && isTrackable(types, field);
    }

    private static boolean isTrackable(TypeTable types, Field field) {
        return mayHaveImmutableElements(types, field)
                && collection(types, field)
                        .filter(plain -> JdkTypes.isWrappable(plain.name()) && hasStableKeys(types, plain))
                        .isPresent();
    }

    /** An edit must find its key again after decoding. */
    private static boolean hasStableKeys(TypeTable types, Plain collection) {
        var key = collection.arguments().getFirst();
        return JdkTypes.isMap(collection.name())
                ? Immutability.isKey(types, key)
                : !JdkTypes.isKeyed(collection.name()) || Immutability.mayBeKey(types, key);
    }

    private static boolean hasOwnEditsAndValues(TypeTable types, Field field) {
        return collection(types, field)
                .filter(plain -> !JdkTypes.trackedAs(plain.name()).orElseThrow().equals(JdkTypes.COLLECTION))
                .filter(plain -> plain.arguments().stream().allMatch(each -> Immutability.isImmutable(types, each)))
                .isPresent();
    }

    static Optional<Plain> collection(TypeTable types, Field field) {
        return types.shape(field.type()) instanceof Plain plain && JdkTypes.isCollection(plain.name())
                ? Optional.of(plain)
                : Optional.empty();
    }
}
