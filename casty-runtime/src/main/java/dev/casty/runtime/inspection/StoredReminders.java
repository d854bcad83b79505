package dev.casty.runtime.inspection;

import dev.casty.codec.Unpacker;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.parts.Reminder;
import io.netty.buffer.Unpooled;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads an actor's pending reminders from its journal entries, along with the stored spec that reactivates it. */
public final class StoredReminders {
    private final Map<String, Pending> byName = new LinkedHashMap<>();
    private byte[] spec = {};

    /**
     * A pending reminder.
     *
     * @param intervalMillis the repeat interval, or 0 if it fires once
     * @param type the name of the message's class
     * @param message the serialized message
     * @param serialized the whole reminder, serialized as in a journal entry
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Pending(
            String name, long dueMillis, long intervalMillis, String type, byte[] message, byte[] serialized) {}

    /**
     * Applies the next entry.
     *
     * @throws dev.casty.codec.CodecException if it is malformed
     */
    public void add(byte[] entry) {
        var in = new Unpacker(Unpooled.wrappedBuffer(entry));
        while (in.hasRemaining()) {
            for (int left = in.unpackMapHeader(); left > 0; left--) {
                switch (in.unpackKey()) {
                    case StoredState.REMINDERS -> add(in, entry);
                    case StoredState.SPEC -> {
                        int start = in.offset();
                        in.skip();
                        spec = Arrays.copyOfRange(entry, start, in.offset());
                    }
                    default -> in.skip();
                }
            }
        }
    }

    private void add(Unpacker in, byte[] entry) {
        for (int left = in.unpackArrayHeader(); left > 0; left--) {
            int start = in.offset();
            int parts = in.unpackArrayHeader();
            var name = in.unpackString();
            byName.remove(name);
            if (parts > 1) {
                var read = Reminder.read(name, in, 0);
                var message = read.message();
                var serialized = Arrays.copyOfRange(entry, start, in.offset());
                byName.put(
                        name,
                        new Pending(
                                name,
                                read.dueMillis(),
                                read.intervalMillis(),
                                message.type(),
                                message.bytes(),
                                serialized));
            }
        }
    }

    /** Returns the pending reminders, earliest first. */
    public List<Pending> pending() {
        return byName.values().stream()
                .sorted(Comparator.comparingLong(Pending::dueMillis))
                .toList();
    }

    /** Returns the earliest due time, or {@link WakeTime#NEVER} if there is no reminder. */
    public long wakeMillis() {
        return byName.values().stream().mapToLong(Pending::dueMillis).min().orElse(WakeTime.NEVER);
    }

    /** Returns the latest stored spec, or an empty array if no entry has one. */
    public byte[] spec() {
        return spec;
    }
}
