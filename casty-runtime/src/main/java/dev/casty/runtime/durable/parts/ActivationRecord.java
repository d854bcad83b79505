package dev.casty.runtime.durable.parts;

import dev.casty.codec.Unpacker;
import dev.casty.runtime.durable.format.StateEncoder;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Stores the spec of an actor's top-level ancestor, from which the actor is reactivated when a reminder or delivery is
 * due. It is kept only while the actor has such work.
 */
public final class ActivationRecord implements StatePart {
    private byte @Nullable [] written;
    private byte @Nullable [] current;
    /** Whether snapshots include the spec even without pending work. */
    private boolean isPinned;
    /** Whether a changed spec alone justifies a journal entry. */
    private boolean isUrgent;

    ActivationRecord() {}

    /** Returns the encoded spec, or null if the state has none. */
    public byte @Nullable [] bytes() {
        return current;
    }

    /** Sets the encoded spec, or null if the cluster or the application reactivates the actor. */
    public void set(byte @Nullable [] spec) {
        current = spec;
    }

    /** Keeps the spec in snapshots even if the actor has no pending work. */
    public void pin() {
        isPinned = true;
    }

    /** Makes an unwritten spec trigger a journal entry of its own. */
    public void writeSoon() {
        isUrgent = true;
    }

    boolean isPinned() {
        return isPinned;
    }

    /** Called when a snapshot omits the spec. */
    void clear() {
        written = null;
        current = null;
    }

    @Override
    public void load(Unpacker in) {
        written = in.unpackBinary();
        current = written;
    }

    @Override
    public byte @Nullable [] change(StateEncoder encoder) {
        return Arrays.equals(current, written) ? null : snapshot(encoder);
    }

    @Override
    public boolean canWait() {
        return !isUrgent;
    }

    @Override
    public void accept() {
        written = current;
        isUrgent = false;
    }

    @Override
    public void rollBack() {
        current = written;
    }

    @Override
    public byte @Nullable [] snapshot(StateEncoder encoder) {
        return current == null ? null : encoder.encodeAll(List.of(current), (spec, out) -> out.packBinary(spec));
    }
}
