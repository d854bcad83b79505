package dev.casty.cluster.sharding;

import dev.casty.AskException;
import dev.casty.cluster.link.PeerLinks;
import dev.casty.cluster.link.RequestKind;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.cluster.routing.ScopeCheck;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.view.MembershipView;
import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBuf;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Prevents a durable actor from starting with empty state when its name has a state in another scope. It asks all nodes
 * first, unless the {@link ScopeExchange} rules out such a state. A node that does not respond is waited for once, and
 * then skipped until it responds. Confined to the event loop.
 */
public final class ScopeConflictCheck implements ScopeCheck {
    static final long TIMEOUT_NANOS = 2_000_000_000;

    private final LocalScopeLookup localStates;
    private final BiConsumer<String, Consumer<Boolean>> isLocalLookupEnough;
    private final PeerLinks links;
    private final MembershipView view;
    private final Loop loop;
    private final Peer self;
    private final ScopeRefusal refusal;

    /** The peers that have let a query time out. */
    private final Set<Peer> unresponsive = new HashSet<>();

    private final Map<Long, PendingQuery> queries = new HashMap<>();
    private long lastRequestId;

    ScopeConflictCheck(
            LocalScopeLookup localStates,
            BiConsumer<String, Consumer<Boolean>> isLocalLookupEnough,
            ShardContext context) {
        this.isLocalLookupEnough = isLocalLookupEnough;
        this.localStates = localStates;
        links = context.links();
        view = context.view();
        loop = context.loop();
        self = context.self();
        refusal = new ScopeRefusal(context.factory());
        links.requests().serve(RequestKind.OTHER_SCOPE, this::onRequest);
    }

    private record PendingQuery(Set<Peer> missing, Consumer<@Nullable Conflict> callback) {}

    /** A state in another scope. */
    private record Conflict(String path, Peer host) {}

    @Override
    public void check(String path, EncodedSpec spec, Consumer<@Nullable Supplier<AskException>> done) {
        if (!spec.bound()) {
            done.accept(null); // the actor is not durable
            return;
        }
        Consumer<@Nullable Conflict> callback =
                found -> done.accept(found == null ? null : () -> refusal.of(path, found.path(), found.host()));
        isLocalLookupEnough.accept(
                path, isEnough -> query(isEnough ? List.of() : view.others(), path, spec.type(), callback));
    }

    private void query(List<Peer> others, String path, String type, Consumer<@Nullable Conflict> callback) {
        long requestId = ++lastRequestId;
        var recipients = new HashSet<>(others);
        recipients.removeIf(each -> !links.introductions().isIntroduced(each));
        recipients.removeAll(unresponsive);
        var peers = List.copyOf(recipients);
        recipients.add(self);
        queries.put(requestId, new PendingQuery(recipients, callback));
        peers.forEach(each -> send(requestId, each, path, type));
        var _ = localStates
                .findInOtherScope(path, type)
                .thenAccept(found -> loop.dispatch(() -> onResponse(requestId, self, found)));
        if (recipients.size() > 1) {
            loop.schedule(TIMEOUT_NANOS, () -> onTimeout(requestId));
        }
    }

    /** A peer whose request fails, as when it is declared dead, is skipped. */
    private void send(long requestId, Peer to, String path, String type) {
        var response = links.requests()
                .send(
                        to,
                        RequestKind.OTHER_SCOPE,
                        out -> {
                            Primitives.writeString(out, path);
                            Primitives.writeString(out, type);
                        },
                        in -> Primitives.readString(in, ShardedName.MAX_KEY_BYTES));
        var _ = response.whenComplete((found, failure) ->
                loop.dispatch(() -> onResponse(requestId, to, failure != null || found.isEmpty() ? null : found)));
    }

    /** Stops waiting for other nodes. This node's own journal is always waited for. */
    private void onTimeout(long requestId) {
        var query = queries.get(requestId);
        if (query != null) {
            var late = new HashSet<>(query.missing());
            late.remove(self);
            unresponsive.addAll(late);
            late.forEach(each -> stopWaitingFor(requestId, each, null));
        }
    }

    private void onResponse(long requestId, Peer responder, @Nullable String found) {
        unresponsive.remove(responder);
        stopWaitingFor(requestId, responder, found);
    }

    private void stopWaitingFor(long requestId, Peer responder, @Nullable String found) {
        var query = queries.get(requestId);
        if (query == null || !query.missing().remove(responder)) {
            return;
        }
        if (found != null || query.missing().isEmpty()) {
            queries.remove(requestId);
            query.callback().accept(found == null ? null : new Conflict(found, responder));
        }
    }

    private CompletionStage<Consumer<ByteBuf>> onRequest(ByteBuf request) {
        var path = Primitives.readString(request, ShardedName.MAX_KEY_BYTES);
        var type = Primitives.readString(request, EncodedSpec.MAX_TYPE_BYTES);
        return localStates
                .findInOtherScope(path, type)
                .thenApply(found -> out -> Primitives.writeString(out, found == null ? "" : found));
    }
}
