package dev.casty.cluster.link;

import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.wire.Primitives;
import dev.casty.runtime.dispatch.Completions;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the services of other nodes, and passes their requests to this node's services. A request is sent
 * once and never retried. Thread-safe; items are received on the event loop.
 *
 * <p>A request starts with its id and its kind, and a response with that id and whether it has succeeded. The body of a
 * failure is its reason in UTF-8.
 */
public final class PeerRequests {
    private static final int MAX_REASON_CHARS = 1_000;

    private final PeerLinks links;
    private final Map<RequestKind, PeerService> services = new ConcurrentHashMap<>();
    private final AtomicLong lastId = new AtomicLong();

    /** Sorted, so that the requests to a dead peer fail in the order in which they were sent. */
    private final Map<Long, Pending<?>> pending = new ConcurrentSkipListMap<>();

    /** Answers the requests of one kind. */
    public interface Service {
        /**
         * Returns the writer of the response, or a stage that fails with the reason. Runs on the event loop, and must
         * not block.
         *
         * @param request untrusted input, valid only during the call
         */
        CompletionStage<Consumer<ByteBuf>> answer(ByteBuf request);
    }

    /** Like {@link Service}, for requests whose sender matters. */
    public interface PeerService {
        CompletionStage<Consumer<ByteBuf>> answer(Peer from, ByteBuf request);
    }

    private record Pending<T>(Peer peer, Function<ByteBuf, T> reader, CompletableFuture<T> response) {
        void complete(ByteBuf body) {
            response.complete(reader.apply(body));
        }

        void fail(String reason) {
            response.completeExceptionally(new IllegalStateException(reason));
        }
    }

    PeerRequests(PeerLinks links) {
        this.links = links;
    }

    /** Sets the service for a kind of request, replacing any earlier one. */
    public void serve(RequestKind kind, Service service) {
        serve(kind, (from, request) -> service.answer(request));
    }

    /** Like {@link #serve(RequestKind, Service)}. */
    public void serve(RequestKind kind, PeerService service) {
        services.put(kind, service);
    }

    /**
     * Sends a request. The future fails with an {@link IllegalStateException} whose message calls the peer "it", if the
     * peer has not introduced itself, reports a failure or is declared dead. There is no timeout: a caller that stops
     * waiting completes the future itself.
     *
     * @param reader decodes the response, on the event loop
     */
    public <T> CompletableFuture<T> send(
            Peer to, RequestKind kind, Consumer<ByteBuf> body, Function<ByteBuf, T> reader) {
        var request = new Pending<>(to, reader, new CompletableFuture<T>());
        if (!links.introductions().isIntroduced(to)) {
            request.fail("it is joining or leaving");
            return request.response();
        }
        long id = lastId.incrementAndGet();
        pending.put(id, request);
        var _ = request.response().whenComplete((_, failure) -> pending.remove(id));
        if (!links.to(to).send(out -> {
            Primitives.writeVarint(out.writeByte(ItemKind.REQUEST), id);
            out.writeByte(kind.code);
            body.accept(out);
        })) {
            request.fail("it can't be reached");
        }
        return request.response();
    }

    /** Handles a {@link ItemKind#REQUEST} item. */
    public void onRequest(PeerLink from, ByteBuf item) {
        long id = Primitives.readVarint(item);
        var kind = RequestKind.of(Primitives.readByte(item));
        var service = kind == null ? null : services.get(kind);
        if (service == null) {
            refuse(from, id, "it does not answer such requests");
            return;
        }
        var _ = service.answer(from.peer(), item)
                .thenApply(body -> encode(id, body))
                .whenComplete((response, failure) -> {
                    if (failure == null) {
                        from.send(out -> out.writeBytes(response));
                    } else {
                        refuse(from, id, reasonOf(failure));
                    }
                });
    }

    /** Checks the size, because the peer would close the connection on an item that is too large. */
    private ByteBuf encode(long id, Consumer<ByteBuf> body) {
        var item = Unpooled.buffer();
        writeResponseHeader(item, id, true);
        body.accept(item);
        if (item.readableBytes() > links.maxItemBytes) {
            throw new IllegalStateException(
                    "its response of " + item.readableBytes() + " bytes exceeds maxMessageBytes");
        }
        return item;
    }

    private static String reasonOf(Throwable failure) {
        var cause = Completions.unwrap(failure);
        return Objects.requireNonNullElse(cause.getMessage(), cause.getClass().getName());
    }

    private static void refuse(PeerLink from, long id, String reason) {
        from.send(out -> {
            writeResponseHeader(out, id, false);
            out.writeCharSequence(
                    reason.substring(0, Math.min(reason.length(), MAX_REASON_CHARS)), StandardCharsets.UTF_8);
        });
    }

    private static void writeResponseHeader(ByteBuf out, long id, boolean hasSucceeded) {
        Primitives.writeVarint(out.writeByte(ItemKind.RESPONSE), id);
        out.writeBoolean(hasSucceeded);
    }

    /** Handles a {@link ItemKind#RESPONSE} item. */
    public void onResponse(PeerLink from, ByteBuf item) {
        var request = pending.get(Primitives.readVarint(item));
        boolean hasSucceeded = Primitives.readByte(item) != 0;
        if (request == null || !request.peer().equals(from.peer())) {
            return;
        }
        if (hasSucceeded) {
            request.complete(item);
        } else {
            request.fail(item.toString(StandardCharsets.UTF_8));
        }
    }

    /** Fails the requests to a peer that was declared dead. */
    public void failed(Peer peer) {
        failAll(peer, "it was declared dead before it responded, and may or may not have handled the request");
    }

    /** Fails all requests, because this node is stopping. */
    void close() {
        failAll(null, "this node was closed before the response arrived");
    }

    private void failAll(@Nullable Peer peer, String reason) {
        for (var each : List.copyOf(pending.values())) {
            if (peer == null || each.peer().equals(peer)) {
                each.fail(reason);
            }
        }
    }
}
