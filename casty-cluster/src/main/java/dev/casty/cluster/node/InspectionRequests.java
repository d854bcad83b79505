package dev.casty.cluster.node;

import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.link.PeerLinks;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.messaging.MessageLimits;
import dev.casty.cluster.view.MembershipView;
import dev.casty.cluster.wire.Primitives;
import dev.casty.inspect.OtherNodes;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Sends inspection requests, such as the dashboard's, to other nodes, and answers theirs. Thread-safe. */
final class InspectionRequests implements OtherNodes {
    private static final int MAX_REQUEST_BYTES = 16 * 1024;
    private static final long TIMEOUT_SECONDS = 5;

    private final MembershipView view;
    private final PeerLinks links;
    private final Executor callbacks;
    private final MessageLimits limits;
    private final Predicate<Peer> supportsInspection;
    private final AtomicLong lastRequestId = new AtomicLong();
    private final Map<Long, CompletableFuture<String>> pending = new ConcurrentHashMap<>();
    private volatile @Nullable Function<String, String> handler;

    /**
     * Creates the endpoint of one node.
     *
     * @param callbacks runs the request handler and completes responses
     * @param supportsInspection whether a peer's Casty version supports inspection requests
     */
    InspectionRequests(
            MembershipView view,
            PeerLinks links,
            Executor callbacks,
            MessageLimits limits,
            Predicate<Peer> supportsInspection) {
        this.view = view;
        this.links = links;
        this.callbacks = callbacks;
        this.limits = limits;
        this.supportsInspection = supportsInspection;
    }

    @Override
    public void answer(Function<String, String> requestHandler) {
        handler = requestHandler;
    }

    @Override
    public CompletableFuture<String> ask(String node, String request) {
        var peer = view.members().stream()
                .filter(each -> each.address().toString().equals(node))
                .findFirst()
                .orElse(null);
        if (peer == null) {
            return failed(node + " is not currently a member of the cluster");
        }
        if (!supportsInspection.test(peer)) {
            return failed(node + " runs an earlier version of Casty, which can't be inspected remotely");
        }
        long requestId = lastRequestId.incrementAndGet();
        var response = new CompletableFuture<String>();
        pending.put(requestId, response);
        links.to(peer).send(out -> {
            Primitives.writeVarint(out.writeByte(ItemKind.INSPECT), requestId);
            Primitives.writeString(out, request);
        });
        return response.orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .whenComplete((any, failure) -> pending.remove(requestId))
                .exceptionallyCompose(timeout -> failed(node + " did not answer within " + TIMEOUT_SECONDS + " s"));
    }

    private static CompletableFuture<String> failed(String reason) {
        return CompletableFuture.failedFuture(new IllegalStateException(reason));
    }

    /** Handles another node's request, on the event loop. */
    void onRequest(PeerLink from, ByteBuf item) {
        long requestId = Primitives.readVarint(item);
        var request = Primitives.readString(item, MAX_REQUEST_BYTES);
        var currentHandler = handler;
        if (currentHandler != null) {
            callbacks.execute(() -> {
                var response = currentHandler.apply(request);
                if (ByteBufUtil.utf8Bytes(response) < limits.maxMessageBytes()) {
                    from.send(out -> {
                        Primitives.writeVarint(out.writeByte(ItemKind.INSPECT_REPLY), requestId);
                        Primitives.writeString(out, response);
                    });
                }
            });
        }
    }

    /** Handles another node's response, on the event loop. */
    void onResponse(ByteBuf item) {
        var response = pending.remove(Primitives.readVarint(item));
        if (response != null) {
            var text = Primitives.readString(item, limits.maxMessageBytes());
            callbacks.execute(() -> response.complete(text));
        }
    }
}
