package dev.casty.cluster.node;

import dev.casty.cluster.link.PeerRequests;
import dev.casty.cluster.link.RequestKind;
import dev.casty.cluster.messaging.MessageLimits;
import dev.casty.cluster.routing.TargetContext;
import dev.casty.cluster.view.MembershipView;
import dev.casty.runtime.actor.host.PeerChannel;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/** Carries the requests for one service of the runtime between nodes. Thread-safe. */
final class RequestChannel implements PeerChannel {
    private final MembershipView view;
    private final PeerRequests requests;
    private final String self;
    private final MessageLimits limits;
    private final RequestKind kind;

    RequestChannel(
            MembershipView view,
            TargetContext context,
            RequestKind kind,
            Function<byte[], CompletableFuture<byte[]>> service) {
        this(view, context.links().requests(), context.local().name(), context.limits(), kind, service);
    }

    RequestChannel(
            MembershipView view,
            PeerRequests requests,
            String self,
            MessageLimits limits,
            RequestKind kind,
            Function<byte[], CompletableFuture<byte[]>> service) {
        this.view = view;
        this.requests = requests;
        this.self = self;
        this.limits = limits;
        this.kind = kind;
        requests.serve(
                kind, request -> service.apply(ByteBufUtil.getBytes(request)).thenApply(this::writerOf));
    }

    @Override
    public List<String> others() {
        return view.members().stream()
                .map(MembershipView::idOf)
                .filter(each -> !each.equals(self))
                .toList();
    }

    @Override
    public int maxBytes() {
        return limits.maxMessageBytes();
    }

    @Override
    public CompletableFuture<byte[]> send(String node, byte[] request) {
        var peer = view.memberWithId(node);
        if (peer == null) {
            return CompletableFuture.failedFuture(new IllegalStateException("it is no longer a member of the cluster"));
        } else if (request.length > maxBytes()) {
            return CompletableFuture.failedFuture(tooLarge(request));
        }
        return requests.send(peer, kind, writerOf(request), ByteBufUtil::getBytes);
    }

    private Consumer<ByteBuf> writerOf(byte[] body) {
        if (body.length > maxBytes()) {
            throw tooLarge(body);
        }
        return out -> out.writeBytes(body);
    }

    private IllegalStateException tooLarge(byte[] body) {
        return new IllegalStateException("a message of " + body.length + " bytes exceeds maxMessageBytes"
                + (kind == RequestKind.ADMIN ? "; use a smaller page or a narrower filter" : ""));
    }
}
