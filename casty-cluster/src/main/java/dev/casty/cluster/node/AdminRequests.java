package dev.casty.cluster.node;

import dev.casty.cluster.link.PeerRequests;
import dev.casty.cluster.link.RequestKind;
import dev.casty.cluster.messaging.MessageLimits;
import dev.casty.cluster.view.MembershipView;
import dev.casty.runtime.actor.host.AdminChannel;
import dev.casty.runtime.actor.host.HostedSystem;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Carries the requests of {@link dev.casty.inspect.Operations} between nodes. Thread-safe. */
final class AdminRequests implements AdminChannel {
    private final MembershipView view;
    private final PeerRequests requests;
    private final HostedSystem local;
    private final MessageLimits limits;

    AdminRequests(MembershipView view, PeerRequests requests, HostedSystem local, MessageLimits limits) {
        this.view = view;
        this.requests = requests;
        this.local = local;
        this.limits = limits;
        requests.serve(
                RequestKind.ADMIN,
                request -> local.answerAdmin(ByteBufUtil.getBytes(request)).thenApply(this::writerOf));
    }

    @Override
    public List<String> others() {
        return view.members().stream()
                .map(MembershipView::idOf)
                .filter(each -> !each.equals(local.name()))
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
        return requests.send(peer, RequestKind.ADMIN, writerOf(request), ByteBufUtil::getBytes);
    }

    private Consumer<ByteBuf> writerOf(byte[] body) {
        if (body.length > maxBytes()) {
            throw tooLarge(body);
        }
        return out -> out.writeBytes(body);
    }

    private static IllegalStateException tooLarge(byte[] body) {
        return new IllegalStateException("a message of " + body.length
                + " bytes exceeds maxMessageBytes; use a smaller page or a narrower filter");
    }
}
