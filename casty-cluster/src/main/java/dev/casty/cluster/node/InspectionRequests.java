package dev.casty.cluster.node;

import dev.casty.cluster.link.PeerRequests;
import dev.casty.cluster.link.RequestKind;
import dev.casty.cluster.messaging.MessageLimits;
import dev.casty.cluster.view.MembershipView;
import dev.casty.cluster.wire.Primitives;
import dev.casty.inspect.OtherNodes;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Sends inspection requests, such as the dashboard's, to other nodes, and answers theirs. Thread-safe.
 *
 * @param callbacks runs the request handler and completes responses, because user code must not run on the loop
 */
record InspectionRequests(MembershipView view, PeerRequests requests, Executor callbacks, MessageLimits limits)
        implements OtherNodes {
    private static final int MAX_REQUEST_BYTES = 16 * 1024;
    private static final long TIMEOUT_SECONDS = 5;

    @Override
    public void answer(Function<String, String> handler) {
        requests.serve(RequestKind.INSPECTION, body -> {
            var request = Primitives.readString(body, MAX_REQUEST_BYTES);
            return CompletableFuture.supplyAsync(() -> writerOf(handler.apply(request)), callbacks);
        });
    }

    private Consumer<ByteBuf> writerOf(String response) {
        if (ByteBufUtil.utf8Bytes(response) >= limits.maxMessageBytes()) {
            throw new IllegalStateException("its response exceeds maxMessageBytes");
        }
        return out -> Primitives.writeString(out, response);
    }

    @Override
    public CompletableFuture<String> ask(String node, String request) {
        var peer = view.memberWithId(node);
        if (peer == null) {
            return failed(node + " is not currently a member of the cluster");
        } else if (ByteBufUtil.utf8Bytes(request) > MAX_REQUEST_BYTES) {
            return failed("a request must not exceed " + MAX_REQUEST_BYTES + " bytes, but has "
                    + ByteBufUtil.utf8Bytes(request));
        }
        return requests.send(
                        peer,
                        RequestKind.INSPECTION,
                        out -> Primitives.writeString(out, request),
                        in -> Primitives.readString(in, limits.maxMessageBytes()))
                .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .handleAsync(
                        (response, failure) -> {
                            if (failure != null) {
                                throw new IllegalStateException(node + describe(failure));
                            }
                            return response;
                        },
                        callbacks);
    }

    private static String describe(Throwable failure) {
        return failure instanceof TimeoutException
                ? " did not answer within " + TIMEOUT_SECONDS + " s"
                : " can't be inspected: " + failure.getMessage();
    }

    private static CompletableFuture<String> failed(String reason) {
        return CompletableFuture.failedFuture(new IllegalStateException(reason));
    }
}
