package dev.casty.runtime.durable.fields;

import dev.casty.StateException;
import dev.casty.codec.CodecException;
import dev.casty.runtime.durable.format.FieldChange;
import dev.casty.runtime.durable.format.StateEncoder;
import dev.casty.runtime.durable.raw.Placeholders;
import dev.casty.runtime.durable.signature.ChangedComponents;
import dev.casty.runtime.durable.signature.Signatures;
import dev.casty.spi.Detection;
import dev.casty.spi.StateType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the value of one actor field as of the last handler, and detects when it changes (dirty checking).
 *
 * @param <A> the actor's class
 */
abstract class FieldTracker<A> {
    /** The encoding of null, which all trackers and baselines share. */
    static final byte[] NIL = {(byte) 0xc0};

    /** The measured size of a tracker, and of the header of its encoding. */
    private static final int TRACKER_BYTES = 72;

    final StateType<A> type;
    final int field;
    final StateEncoder encoder;
    /** The most recent encoding of the whole value, or null if it is unknown. */
    byte @Nullable [] encoding;
    /** The signature of the value in the journal, or null if no entry contains the field. */
    private @Nullable String storedSignature;
    /** The stored edits that follow {@link #encoding}, until the field is restored. */
    private @Nullable List<byte[]> edits;

    /** Whether the constructor has given the field a collection with an order that is not stored. */
    private boolean hasInitialOrder;

    /** An immutable copy of a field's value. */
    interface Copy {
        /** May be called on any thread. */
        byte[] encode(StateEncoder encoder);
    }

    FieldTracker(StateType<A> type, int field, StateEncoder encoder) {
        this.type = type;
        this.field = field;
        this.encoder = encoder;
    }

    boolean isStored() {
        return storedSignature != null;
    }

    /** Whether this tracker knows nothing but that the journal has null for its field. */
    final boolean isStoredNull() {
        return hasNullBaseline()
                && Arrays.equals(encoding, NIL)
                && edits == null
                && !hasInitialOrder
                && isStored()
                && !hasNewSignature();
    }

    /** Whether the baseline is null, and a new tracker would behave like this one. */
    boolean hasNullBaseline() {
        return false;
    }

    /** Gives a new tracker the state of one that was {@link #isStoredNull}. */
    void beginAsStoredNull() {
        encoding = NIL;
        storedSignature = signature();
    }

    int heapBytes() {
        return TRACKER_BYTES;
    }

    /** Whether the field has the null, zero or empty {@code Optional} that a migration gets for a missing field. */
    final boolean isZero(A actor) {
        if (type.detection(field) == Detection.BITS) {
            return type.bits(actor, field) == 0;
        }
        try {
            var in = encoder.reader(encode(actor));
            return in.tryNil() || (signature().startsWith("?") && in.unpackArrayHeader() == 0);
        } catch (CodecException _) {
            return true; // the next change reports it, and reads keep working until then
        }
    }

    /** Whether the field is known to have held a list or a deque before the running handler. */
    boolean holdsSequence() {
        return false;
    }

    final String signature() {
        return type.signature(field);
    }

    /** Whether the field's current signature differs from the one in the journal. */
    final boolean hasNewSignature() {
        return !signature().equals(storedSignature == null ? Signatures.UNKNOWN : storedSignature);
    }

    /** Whether edits may be appended to the stored value, which requires that the field's type is unchanged. */
    final boolean isEditable() {
        return storedSignature != null && (storedSignature.equals(Signatures.UNKNOWN) || !hasNewSignature());
    }

    // ---- recovery

    final void load(byte[] value) {
        encoding = value;
        edits = null;
        storedSignature = storedSignature == null ? Signatures.UNKNOWN : storedSignature;
    }

    /** Shares the class's own string if that is equal, which it usually is. */
    final void loadSignature(String signature) {
        storedSignature = signature.equals(signature()) ? signature() : signature;
    }

    final void loadEdits(byte[] encodedEdits) {
        var all = edits == null ? new ArrayList<byte[]>() : edits;
        all.add(encodedEdits);
        edits = all;
    }

    /** Returns the loaded value if another type has written it, or else null. The field must not be restored yet. */
    final @Nullable StoredField loadedAsOtherType() {
        return hasNewSignature() ? loaded() : null;
    }

    private @Nullable StoredField loaded() {
        return encoding == null || storedSignature == null
                ? null
                : new StoredField(encoding, edits == null ? List.of() : edits, storedSignature);
    }

    /** Sets the field of a new instance to the loaded value, and starts tracking it. */
    final void restore(A actor) {
        checkSignature();
        hasInitialOrder |= type.dependsOnInitialOrder(actor, field);
        var loaded = loaded();
        try {
            if (loaded == null && edits != null) {
                throw new IllegalStateException("the journal has edits, but no collection to apply them to");
            }
            initialize(actor, loaded);
        } catch (RuntimeException e) { // from a codec, or from the constructor of a decoded value
            var changed = storedSignature == null ? "" : ChangedComponents.describe(storedSignature, signature());
            throw new StateException(
                    label() + " of " + type.name() + " can't be read back: " + reason(e)
                            + (changed.isEmpty() ? ". Has its type changed?" : changed),
                    e);
        }
        if (edits != null) {
            edits = null;
            encoding = null;
        }
        try {
            startTracking(actor, loaded);
        } catch (CodecException e) {
            throw unwritable(e);
        }
    }

    /**
     * Returns a task that restores the value that is loaded now a second time, if the field has changed by then.
     * It leaves a value with mutable parts alone, because a behavior may already refer to those parts.
     */
    final Runnable revertToLoaded(A actor) {
        var whole = encoding;
        var loadedEdits = edits;
        return () -> {
            if (isStored() && type.detection(field) != Detection.ENCODING && change(actor) != null) {
                encoding = whole;
                edits = loadedEdits;
                restore(actor);
            }
        };
    }

    /** Needed because bytes of another type may decode without error, such as an {@code Instant} as a duration. */
    private void checkSignature() {
        try {
            Signatures.requireReadable(storedSignature == null ? Signatures.UNKNOWN : storedSignature, signature());
        } catch (CodecException e) {
            throw new StateException(
                    label() + " of " + type.name() + " can't be read back: " + e.getMessage()
                            + ". Give the field a new name,"
                            + " or use @EncodedBy with a codec that reads the old type",
                    e);
        }
    }

    /** Gives a new instance the stored value, if there is one. */
    void initialize(A actor, @Nullable StoredField stored) {
        if (stored != null) {
            assign(actor, stored);
        }
    }

    /** Sets the field to a stored value. Any field may have edits, from a version in which it was a collection. */
    void assign(A actor, StoredField stored) {
        var whole = stored.edits.isEmpty()
                ? stored.value
                : stored.replayed(encoder, replay -> type.recorded(actor, field, replay), this::onRawReplay);
        Placeholders.read(whole, stored.signature, signature(), value -> {
            read(actor, value);
            return actor;
        });
    }

    void read(A actor, byte[] value) {
        type.read(actor, field, encoder.reader(value));
    }

    /** Called if the stored edits could only be applied to the encoded elements, and not to decoded ones. */
    void onRawReplay() {}

    /** Whether another instance can be restored without reading the journal. */
    boolean isSelfContained() {
        return true;
    }

    /** Describes an exception, with its class if it comes from user code, whose message may be missing or vague. */
    static @Nullable String reason(RuntimeException thrown) {
        return thrown instanceof CodecException || thrown instanceof StateException
                ? thrown.getMessage()
                : thrown.toString();
    }

    final String label() {
        var name = type.key(field).name();
        return name.equals(StateType.CUSTOM) ? "the state" : "the field " + name;
    }

    /** Takes the baseline value from a newly restored instance. */
    void startTracking(A actor, @Nullable StoredField stored) {
        takeBaseline(actor);
    }

    /** Takes the field's current value as the baseline for the next comparison. */
    abstract void takeBaseline(A actor);

    // ---- change detection

    /** Returns the change from the baseline, or null if there is none. Only {@link #accept} moves the baseline. */
    abstract @Nullable FieldChange detect(A actor);

    /** Like {@link #detect}, but names the field if encoding fails. */
    final @Nullable FieldChange change(A actor) {
        try {
            var change = detect(actor);
            if (!hasInitialOrder && type.dependsOnInitialOrder(actor, field)) {
                throw new CodecException(
                        "its order is not stored, and the constructor creates no collection from which recovery could"
                                + " take it. Create the collection with its comparator in the field's initializer");
            }
            return change;
        } catch (CodecException e) {
            throw unwritable(e);
        }
    }

    /** Whether the field differs from the baseline. A value that can't be encoded does. */
    boolean isChanged(A actor) {
        try {
            return detect(actor) != null;
        } catch (RuntimeException _) { // from a codec, or from a @SaveState method
            return true;
        }
    }

    /** Sets the field back to its committed value. {@link #resumeTracking} must follow. */
    void rollBack(A actor, StoredField stored) {
        assign(actor, stored);
    }

    /** Ends a rollback. Takes the collection that the field had at the last commit, if it is a collection field. */
    void resumeTracking(A actor, StoredField stored, @Nullable Object original) {
        startTracking(actor, stored);
    }

    /** Whether a collection that can be modified may be nested in the field's value. */
    boolean mayContainModifiableCollections() {
        return false;
    }

    /** Visits the collections and maps that are nested in the field of any instance, at every depth. */
    final void forEachNestedCollection(A actor, Consumer<Object> visitor) {
        try {
            encoder.encode(out -> type.write(actor, field, out.ofField().reportingNested(visitor)));
        } catch (RuntimeException _) {
            // A handler that is being rolled back may have left a value that can't be encoded.
        }
    }

    /** Encodes the whole value, whether or not it has changed. */
    final FieldChange encodeFully(A actor) {
        try {
            return new FieldChange(encode(actor), false);
        } catch (CodecException e) {
            throw unwritable(e);
        }
    }

    private CodecException unwritable(CodecException e) {
        return new CodecException(label() + " of " + type.name() + " can't be written: " + e.getMessage(), e);
    }

    /** Makes a detected change the new baseline. */
    void accept(A actor, FieldChange change) {
        encoding = change.value();
        storedSignature = change.isEdits() ? storedSignature : signature();
        takeBaseline(actor, change);
    }

    void takeBaseline(A actor, FieldChange accepted) {
        takeBaseline(actor);
    }

    /** Copies the last accepted value, which the actor must still hold. */
    Copy copy(A actor) {
        var cached = encoding == null ? encode(actor) : encoding;
        return _ -> cached;
    }

    /** Returns the encoded value, or null if it is not cached and would exceed {@code maxBytes}. */
    final byte @Nullable [] valueUpTo(int maxBytes, A actor) {
        var cached = hasNewSignature() ? null : encoding; // a loaded value may have components that the class lacks
        return cached == null ? encoder.encodeUpTo(maxBytes, out -> type.write(actor, field, out.ofField())) : cached;
    }

    final byte[] encode(A actor) {
        return encoder.encode(out -> type.write(actor, field, out.ofField()));
    }

    final @Nullable FieldChange encodeIfChanged(A actor, byte @Nullable [] cached) {
        var changed = encoder.encodeIfChanged(out -> type.write(actor, field, out.ofField()), cached);
        return changed == null ? null : new FieldChange(changed, false);
    }
}
