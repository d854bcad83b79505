package dev.casty.postgres.journal.batch;

import dev.casty.journal.JournalException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Joins the payloads of a row. A single payload is stored as it is, and several are each preceded by their length. */
public final class Payloads {
    private Payloads() {}

    static byte[] join(List<byte[]> payloads) {
        if (payloads.size() == 1) {
            return payloads.getFirst();
        }
        var all = ByteBuffer.allocate(
                payloads.stream().mapToInt(each -> Integer.BYTES + each.length).reduce(0, Math::addExact));
        payloads.forEach(each -> all.putInt(each.length).put(each));
        return all.array();
    }

    /** Splits a value that consists of {@code count} payloads. */
    public static List<byte[]> split(String key, int count, byte[] joined) {
        if (count == 1) {
            return List.of(joined);
        }
        var payloads = new ArrayList<byte[]>(count);
        var left = ByteBuffer.wrap(joined);
        try {
            for (int i = 0; i < count; i++) {
                int length = left.getInt();
                if (length < 0 || length > left.remaining()) {
                    throw new BufferUnderflowException();
                }
                var payload = new byte[length];
                left.get(payload);
                payloads.add(payload);
            }
        } catch (BufferUnderflowException e) {
            throw new JournalException(
                    "the entries of " + key + " are damaged: a payload of " + joined.length + " bytes does not have "
                            + count + " entries",
                    e);
        }
        return List.copyOf(payloads);
    }
}
