package dev.casty.runtime.durable;

import dev.casty.codec.Key;
import dev.casty.codec.Unpacker;
import dev.casty.journal.WakeTime;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** How an actor is made again that is to be woken: its topmost parent's spec. Kept only while there is something to wake it for. */
public final class Recipe implements StatePart {
    static final Key KEY = Key.of(EntryWriter.RECIPE);

    private byte @Nullable [] written;
    private byte @Nullable [] current;
    /** Whether it counts by itself. */
    private boolean isKept;
    /** Whether it is reason enough for an entry. */
    private boolean isUrgent;

    Recipe() {}

    /** Returns the encoded spec, or null if the state has none. */
    public byte @Nullable [] bytes() {
        return current;
    }

    /** From now on it is made in this way; null if somebody else knows how. */
    public void set(byte @Nullable [] recipe) {
        current = recipe;
    }

    /** From now on it counts, whatever the actor is to do later. */
    public void keep() {
        isKept = true;
    }

    /** If no entry has it yet, it gets one of its own. */
    public void writeSoon() {
        isUrgent = true;
    }

    boolean isKept() {
        return isKept;
    }

    /** A snapshot leaves it out. */
    void forget() {
        written = null;
        current = null;
    }

    @Override
    public Key key() {
        return KEY;
    }

    @Override
    public void load(Unpacker in) {
        written = in.unpackBinary();
        current = written;
    }

    @Override
    public byte @Nullable [] change(Encoder encoder) {
        return Arrays.equals(current, written) ? null : whole(encoder);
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
    public void undo() {
        current = written;
    }

    @Override
    public byte @Nullable [] whole(Encoder encoder) {
        var recipe = current;
        return recipe == null
                ? null
                : encoder.encode(out -> {
                    out.packArrayHeader(1);
                    out.packBinary(recipe);
                });
    }

    @Override
    public long wakeMillis() {
        return WakeTime.NEVER;
    }
}
