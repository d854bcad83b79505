package dev.casty.cluster.node;

import dev.casty.cluster.link.Capability;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.link.PeerLinks;
import dev.casty.cluster.messaging.MessageLimits;
import dev.casty.cluster.view.MembershipView;
import dev.casty.cluster.wire.Primitives;
import dev.casty.runtime.host.AdminChannel;
import dev.casty.runtime.host.HostedSystem;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Carries the requests of {@link dev.casty.inspect.Operations} between nodes. Thread-safe. */
final class AdminRequests implements AdminChannel {
    private final MembershipView view;
    private final PeerLinks links;
    private final HostedSystem local;
    private final MessageLimits limits;

    private final AtomicLong lastId = new AtomicLong();
    private final Map<Long, CompletableFuture<byte[]>> pending = new ConcurrentHashMap<>();

    AdminRequests(MembershipView view, PeerLinks links, HostedSystem local, MessageLimits limits) {
        this.view = view;
        this.links = links;
        this.local = local;
        this.limits = limits;
    }

    @Override
    public List<String> others() {
        return view.members().stream()
                .map(each -> each.address().toString())
                .filter(each -> !each.equals(local.name()))
                .toList();
    }

    @Override
    public int maxBytes() {
        return limits.maxMessageBytes();
    }

    @Override
    public CompletableFuture<byte[]> send(String node, byte[] request) {
        var peer = view.members().stream()
                .filter(each -> each.address().toString().equals(node)
                        && links.negotiation().supports(each, Capability.ADMIN))
                .findFirst();
        if (peer.isEmpty() || request.length > maxBytes()) {
            return CompletableFuture.failedFuture(new IllegalStateException(
                    peer.isEmpty()
                            ? "it runs an earlier version of Casty, or is joining or leaving"
                            : tooLarge(request)));
        }
        long id = lastId.incrementAndGet();
        var response = new CompletableFuture<byte[]>();
        pending.put(id, response);
        var unused = response.whenComplete((any, failure) -> pending.remove(id));
        links.to(peer.get())
                .send(out -> out.writeByte(ItemKind.ADMIN).writeLong(id).writeBytes(request));
        return response;
    }

    private String tooLarge(byte[] body) {
        return "a message of " + body.length
                + " bytes exceeds maxMessageBytes; use a smaller page or a narrower filter";
    }

    void onRequest(PeerLink from, ByteBuf item) {
        long id = Primitives.readLong(item);
        var unused = local.answerAdmin(rest(item)).whenComplete((response, failure) -> {
            var problem = failure != null
                    ? String.valueOf(Objects.requireNonNullElse(failure.getCause(), failure)
                            .getMessage())
                    : response.length > maxBytes() ? tooLarge(response) : null;
            var body = problem == null ? response : problem.getBytes(StandardCharsets.UTF_8);
            from.send(out -> out.writeByte(ItemKind.ADMIN_REPLY)
                    .writeLong(id)
                    .writeBoolean(problem == null)
                    .writeBytes(body, 0, Math.min(body.length, maxBytes())));
        });
    }

    void onResponse(ByteBuf item) {
        var response = pending.get(Primitives.readLong(item));
        boolean hasSucceeded = Primitives.readByte(item) != 0;
        var body = rest(item);
        if (response != null && hasSucceeded) {
            response.complete(body);
        } else if (response != null) {
            response.completeExceptionally(new IllegalStateException(new String(body, StandardCharsets.UTF_8)));
        }
    }

    private static byte[] rest(ByteBuf item) {
        return ByteBufUtil.getBytes(item.readSlice(item.readableBytes()));
    }
}
