package dev.casty.runtime.durable.format;

import dev.casty.codec.Packer;
import dev.casty.journal.WakeTime;
import org.jspecify.annotations.Nullable;

/**
 * The encoded changes to an actor's reminders, outbox and other state that is not held in its fields.
 *
 * @param values indexed like {@link EntryWriter#PART_KEYS}; null for an unchanged part
 * @param wakeMillis the actor's new wake time
 * @param needsEntry whether these changes alone justify a journal entry
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record PartChanges(byte[] @Nullable [] values, long wakeMillis, boolean needsEntry) {
    private static final byte[] NEVER = WakeTime.put(WakeTime.NEVER, new byte[0]);

    /** Returns the number of changed parts. */
    public int count() {
        int count = 0;
        for (var each : values) {
            count += each == null ? 0 : 1;
        }
        return count;
    }

    /** Returns these changes merged with earlier ones. */
    PartChanges mergedAfter(@Nullable PartChanges before, StateEncoder encoder) {
        if (before == null) {
            return this;
        }
        var merged = new byte[values.length] @Nullable [];
        for (int part = 0; part < merged.length; part++) {
            var earlier = before.values[part];
            var later = values[part];
            merged[part] = earlier == null ? later : later == null ? earlier : encoder.concat(earlier, later);
        }
        return new PartChanges(merged, wakeMillis, needsEntry || before.needsEntry);
    }

    /** Writes the entry's prefix: the wake time, and the {@link FormatGuard} if it is needed. */
    void writePrefix(Packer out) {
        out.buffer().writeBytes(NEVER, 0, WakeTime.BYTES - Long.BYTES).writeLong(wakeMillis);
        out.buffer().writeBytes(FormatGuard.markerFor(values));
    }

    /** Writes the keys and values. */
    public void write(Packer out) {
        for (int part = 0; part < values.length; part++) {
            var value = values[part];
            if (value != null) {
                out.packKey(EntryWriter.PART_KEYS.get(part));
                out.buffer().writeBytes(value);
            }
        }
    }
}
