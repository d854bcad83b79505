package dev.casty.runtime.storage.request;

import org.jspecify.annotations.Nullable;

/**
 * An answered {@code once(id)} request in a {@link RequestStore}.
 *
 * @param actor the stored path of the receiver, which is the same with and without a cluster
 * @param id the client's text, which may contain U+0000
 * @param message the stable name of the message's class
 * @param fingerprint the hash of the message, or null after an erasure
 * @param reply the encoded outcome, which is empty for an acknowledgement, or null after an erasure
 * @param expiresMillis the time from which the row may be deleted
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record RequestRow(
        String actor,
        String id,
        String message,
        byte @Nullable [] fingerprint,
        byte @Nullable [] reply,
        long expiresMillis) {
    private static final int OVERHEAD_BYTES = 150;

    /** Returns what an erasure leaves of this row. An acknowledgement has no content, so it stays. */
    public RequestRow erased() {
        return new RequestRow(
                actor, id, message, null, reply != null && reply.length == 0 ? reply : null, expiresMillis);
    }

    /** Estimates the size in memory. */
    public long bytes() {
        return (long) OVERHEAD_BYTES + id.length() + (reply == null ? 0 : reply.length);
    }
}
