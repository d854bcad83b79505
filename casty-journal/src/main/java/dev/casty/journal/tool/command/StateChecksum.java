package dev.casty.journal.tool.command;

import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.runtime.storage.request.RequestRow;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.stream.Stream;

/** An order-independent checksum over a set of states or requests, used to verify a copy. */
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
        finishElement();
    }

    void add(RequestRow row) {
        var text = String.join("\0", row.actor(), row.id(), row.message(), Long.toString(row.expiresMillis()));
        digest.update(text.getBytes(StandardCharsets.UTF_8));
        Stream.concat(Stream.ofNullable(row.fingerprint()), Stream.ofNullable(row.reply()))
                .forEach(digest::update);
        finishElement();
    }

    private void finishElement() {
        sum += ByteBuffer.wrap(digest.digest()).getLong();
        count++;
    }

    void requireSameAs(StateChecksum source) {
        if (sum != source.sum || count != source.count) {
            throw new JournalException(
                    "the copy differs from its source. Retry; if it differs again, a disk or the memory is"
                            + " faulty, or Casty has a bug");
        }
    }
}
