package dev.casty.cluster;

import java.util.Map;

/**
 * Extracts the {@linkplain RemoteFailure#attributes attributes} of an exception that is replaced by a
 * {@link RemoteFailure}, so that callers on every node can still act on them. The Spring Boot starter preserves HTTP
 * statuses this way. Implementations are found with {@link java.util.ServiceLoader}, and must be thread-safe.
 *
 * @since 0.1.0
 */
public interface FailureDescriber {
    /**
     * Returns the attributes of an exception, or an empty map. Must not block. Of all describers' attributes, the first
     * 32 are kept, and keys and values are truncated to 2,000 characters.
     */
    Map<String, String> describe(Throwable exception);
}
