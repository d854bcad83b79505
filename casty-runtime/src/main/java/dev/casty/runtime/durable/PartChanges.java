package dev.casty.runtime.durable;

import dev.casty.codec.Packer;
import dev.casty.journal.WakeTime;
import org.jspecify.annotations.Nullable;

/**
 * What is different in the {@linkplain StatePart parts} of an actor's state that are no fields.
 *
 * @param values by the numbers of the parts; null for one that is the same
 * @param wakeMillis when the actor is to be woken from now on
 * @param isNews whether it is reason enough for an entry
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record PartChanges(byte[] @Nullable [] values, long wakeMillis, boolean isNews) {
    private static final byte[] NEVER = WakeTime.put(WakeTime.NEVER, new byte[0]);

    /** How many keys it takes. */
    int count() {
        int count = 0;
        for (var each : values) {
            count += each == null ? 0 : 1;
        }
        return count;
    }

    /** What both come to. */
    PartChanges after(@Nullable PartChanges before, Encoder encoder) {
        if (before == null) {
            return this;
        }
        var all = new byte[values.length] @Nullable [];
        for (int part = 0; part < all.length; part++) {
            var earlier = before.values[part];
            var later = values[part];
            all[part] = earlier == null ? later : later == null ? earlier : encoder.concat(earlier, later);
        }
        return new PartChanges(all, wakeMillis, isNews || before.isNews);
    }

    /** Writes what precedes the entry's map: the wake time, and the {@link FormatGuard} if it is needed. */
    void writePrefix(Packer out) {
        out.buffer().writeBytes(NEVER, 0, WakeTime.BYTES - Long.BYTES).writeLong(wakeMillis);
        for (int part = StateParts.FIRST_GUARDED; part < values.length; part++) {
            if (values[part] != null) {
                FormatGuard.write(out);
                return;
            }
        }
    }

    /** Writes the keys and values. */
    void write(Packer out) {
        for (int part = 0; part < values.length; part++) {
            var value = values[part];
            if (value != null) {
                out.packKey(StateParts.KEYS.get(part));
                out.buffer().writeBytes(value);
            }
        }
    }
}
