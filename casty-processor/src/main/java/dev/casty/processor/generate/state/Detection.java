package dev.casty.processor.generate.state;

import dev.casty.processor.model.Durability.Field;
import dev.casty.processor.model.Durability.Sharing;
import dev.casty.processor.model.type.Immutability;
import dev.casty.processor.model.type.JdkTypes;
import dev.casty.processor.model.type.TypeShape.Plain;
import dev.casty.processor.model.type.TypeTable;

/**
 * The strategies for detecting that a persisted field has changed. Each field gets the cheapest one that detects every
 * change. The constant names match those of {@code dev.casty.spi.Detection}.
 */
public enum Detection {
    BITS("compared by its bits"),
    IDENTITY("looked at when another object stands in it"),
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
        return !field.isFinal() && field.sharing() == Sharing.NONE && isTrackable(types, field) ? EDITS : ENCODING;
    }

    /**
     * Returns whether a field is encoded after each message only because, being final, it can't be replaced by a
     * tracked collection.
     */
    public static boolean isUntrackedBecauseFinal(TypeTable types, Field field) {
        return field.isFinal() && field.sharing() == Sharing.NONE && isTrackable(types, field);
    }

    /** Returns whether a field is encoded after each message only because another object could bypass the tracking. */
    public static boolean isUntrackedBecauseShared(TypeTable types, Field field) {
        return !field.isFinal() && field.sharing() != Sharing.NONE && isTrackable(types, field);
    }

    /** Elements must be immutable, because a tracked collection doesn't see changes inside them. */
    private static boolean isTrackable(TypeTable types, Field field) {
        return types.shape(field.type()) instanceof Plain plain
                && JdkTypes.trackedAs(plain.name()).filter(plain.name()::equals).isPresent()
                && plain.arguments().stream().allMatch(each -> Immutability.isImmutable(types, each))
                && (!JdkTypes.isKeyed(plain.name())
                        || Immutability.isKey(types, plain.arguments().get(0)));
    }
}
