package dev.casty.runtime.actor.host;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Sends requests to one service of the other nodes, such as {@link HostedSystem#answerAdmin}. Thread-safe. */
public interface PeerChannel {
    /** Returns the addresses of the other live nodes. */
    List<String> others();

    /** Returns the size limit of a request or response. */
    int maxBytes();

    /** Sends a request. It has no timeout: the caller completes the future itself when it stops waiting. */
    CompletableFuture<byte[]> send(String node, byte[] request);
}
