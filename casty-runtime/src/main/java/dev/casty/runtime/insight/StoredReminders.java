package dev.casty.runtime.insight;

import dev.casty.codec.Unpacker;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.durable.Reminder;
import io.netty.buffer.Unpooled;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The reminders of an actor, as its entries have them, and how the actor is made by whoever wakes it for them. */
public final class StoredReminders {
    private final Map<String, Pending> byName = new LinkedHashMap<>();
    private byte[] recipe = {};

    /**
     * One that is to come.
     *
     * @param intervalMillis after what time it comes again; 0 if it comes once
     * @param type the name of the message's class
     * @param message as it was written
     * @param written as an element of the array in which entries have reminders
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Pending(
            String name, long dueMillis, long intervalMillis, String type, byte[] message, byte[] written) {}

    /**
     * Takes in the next entry.
     *
     * @throws dev.casty.codec.CodecException if it is not what Casty writes
     */
    public void add(byte[] entry) {
        var in = new Unpacker(Unpooled.wrappedBuffer(entry));
        while (in.hasRemaining()) {
            for (int left = in.unpackMapHeader(); left > 0; left--) {
                switch (in.unpackKey()) {
                    case StoredState.REMINDERS -> add(in, entry);
                    case StoredState.RECIPE -> {
                        int start = in.offset();
                        in.skip();
                        recipe = Arrays.copyOfRange(entry, start, in.offset());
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
                var written = Arrays.copyOfRange(entry, start, in.offset());
                byName.put(
                        name,
                        new Pending(
                                name,
                                read.dueMillis(),
                                read.intervalMillis(),
                                message.type(),
                                message.bytes(),
                                written));
            }
        }
    }

    /** All that are to come, the next one first. */
    public List<Pending> pending() {
        return byName.values().stream()
                .sorted(Comparator.comparingLong(Pending::dueMillis))
                .toList();
    }

    /** When the first one is due; {@link WakeTime#NEVER} if there is none. */
    public long wakeMillis() {
        return byName.values().stream().mapToLong(Pending::dueMillis).min().orElse(WakeTime.NEVER);
    }

    /** As the last entry has it that says how the actor is made; empty if none does. */
    public byte[] recipe() {
        return recipe;
    }
}
