package dev.casty.inspect;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * A request-reply channel through which an inspection tool on one node, such as the dashboard, queries its counterparts
 * on the other nodes. Thread-safe.
 *
 * @since 0.1.0
 */
public interface OtherNodes {
    /**
     * Sets the function that answers requests from other nodes. Each node has one such function, so this replaces any
     * earlier one.
     *
     * @param answers computes the response to a request. It may block, and may be called concurrently. If it throws, or
     *     its response exceeds the cluster's maximum message size, the request fails
     */
    void answer(Function<String, String> answers);

    /**
     * Sends a request to another node. The future completes within 5 s, on an unspecified thread. It fails with an
     * {@link IllegalStateException} if the node is not a member, or doesn't respond in time, for example because it has
     * not called {@link #answer}.
     *
     * @param node the node's address
     * @param question the request; must not exceed 16 KiB in UTF-8
     */
    CompletableFuture<String> ask(String node, String question);
}
