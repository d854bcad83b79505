package dev.casty.journal.tool.command;

import dev.casty.journal.Entry;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;

/** An order-independent checksum over a set of states, used to verify a copy. */
final class StateChecksum {
    private final MessageDigest digest;
    private long sum;
    private long count;

    StateChecksum() {
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JVM supports SHA-256", e);
        }
    }

    void add(String key, List<Entry> entries) {
        digest.update(key.getBytes(StandardCharsets.UTF_8));
        for (var each : entries) {
            digest.update(each.kind().name().getBytes(StandardCharsets.US_ASCII));
            digest.update(ByteBuffer.allocate(Integer.BYTES)
                    .putInt(each.payload().length)
                    .flip());
            digest.update(each.payload());
        }
        sum += ByteBuffer.wrap(digest.digest()).getLong();
        count++;
    }

    boolean isSameAs(StateChecksum other) {
        return sum == other.sum && count == other.count;
    }
}
