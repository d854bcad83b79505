package dev.casty.cluster.keys;

import dev.casty.cluster.hosting.ActivationRequest.Outcome;
import dev.casty.cluster.hosting.ReplicationStrategy;
import dev.casty.cluster.link.Capability;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.quorum.Shard;
import dev.casty.cluster.routing.TargetContext;
import dev.casty.cluster.storage.PeerStorages;
import dev.casty.cluster.wire.Primitives;
import dev.casty.journal.JournalUnavailableException;
import dev.casty.journal.KeyPage;
import io.netty.buffer.ByteBuf;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Sends each {@link KeyQuery} to the owner of its shard, and answers the queries of other nodes. Only the owner is
 * certain to have every acknowledged state. A query is retried during a failover. Confined to the event loop unless
 * stated otherwise.
 */
public final class KeyQueries {

    private static final long RESPONSE_TIMEOUT_NANOS = 2_000_000_000;
    private static final long RETRY_NANOS = 50_000_000;

    private final TargetContext context;
    private final PeerStorages storages;
    private final Function<Shard, ReplicationStrategy> strategies;

    private final Map<Long, Consumer<KeyResponse>> attempts = new HashMap<>();
    private long lastAttempt;

    public KeyQueries(
            TargetContext context,
            PeerStorages storages,
            Function<Shard, ReplicationStrategy> strategies,
            Predicate<Peer> unused) {
        this(context, storages, strategies);
    }

    public KeyQueries(TargetContext context, PeerStorages storages, Function<Shard, ReplicationStrategy> strategies) {
        this.context = context;
        this.storages = storages;
        this.strategies = strategies;
    }

    /** Returns the longest time that a query takes to complete or fail. Thread-safe. */
    public Duration timeLimit() {
        return Duration.ofNanos(context.handoverNanos() + 2 * RESPONSE_TIMEOUT_NANOS);
    }

    /** Runs a query. The future fails with a {@link JournalUnavailableException} if no owner answers. Thread-safe. */
    CompletableFuture<KeyPage> run(KeyQuery query) {
        var result = new CompletableFuture<KeyPage>();
        context.loop().execute(() -> attempt(query, result, context.loop().nanoTime() + context.handoverNanos()));
        return result;
    }

    private void attempt(KeyQuery query, CompletableFuture<KeyPage> result, long deadline) {
        long id = ++lastAttempt;
        var loop = context.loop();
        attempts.put(id, response -> {
            if (response instanceof KeyResponse.Found(var page)) {
                result.complete(page);
            } else if (loop.nanoTime() - deadline < 0) {
                loop.schedule(RETRY_NANOS, () -> attempt(query, result, deadline));
            } else {
                result.completeExceptionally(unavailable(query, response));
            }
        });
        loop.schedule(RESPONSE_TIMEOUT_NANOS, () -> retry(id, "its owner did not respond"));
        answer(query, response -> {
            if (response instanceof KeyResponse.Redirect(long owner)) {
                send(id, query, owner);
            } else {
                complete(id, response);
            }
        });
    }

    private static JournalUnavailableException unavailable(KeyQuery query, KeyResponse last) {
        var reason = last instanceof KeyResponse.RetryLater(var text) ? text : "two nodes disagree about its owner";
        return new JournalUnavailableException(
                "the keys in the shard " + query.shard() + " can't be read, because " + reason
                        + ". It is safe to retry",
                null);
    }

    private void send(long id, KeyQuery query, long owner) {
        var peer = storages.livePeer(owner);
        if (peer == null || peer.equals(context.self())) {
            retry(id, "its owner can't be reached");
        } else if (!context.links().to(peer).supports(Capability.KEY_QUERIES)) {
            retry(id, "its owner " + peer.address() + " runs a version of Casty without keyed actors");
        } else {
            context.links().to(peer).send(out -> {
                Primitives.writeVarint(out.writeByte(ItemKind.KEYS), id);
                query.write(out);
            });
        }
    }

    private void retry(long id, String reason) {
        complete(id, new KeyResponse.RetryLater(reason));
    }

    private void complete(long id, KeyResponse response) {
        var attempt = attempts.remove(id);
        if (attempt != null) {
            attempt.accept(response);
        }
    }

    private void answer(KeyQuery query, Consumer<KeyResponse> respond) {
        strategies
                .apply(query.shard())
                .access(
                        query.shard(),
                        shard -> new ShardScan(shard, query, respond).start(),
                        outcome -> respond.accept(toResponse(outcome)));
    }

    // javac 21 crashes if this switch is an argument inside the lambda.
    private static KeyResponse toResponse(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Redirect(long owner) -> new KeyResponse.Redirect(owner);
            case Outcome.RetryLater(var reason) -> new KeyResponse.RetryLater(reason);
            default -> throw new AssertionError(outcome);
        };
    }

    /** Answers another node's query. */
    public void onQuery(PeerLink from, ByteBuf item) {
        long id = Primitives.readVarint(item);
        answer(
                KeyQuery.read(item),
                response -> from.send(out -> {
                    Primitives.writeVarint(out.writeByte(ItemKind.KEYS_REPLY), id);
                    response.write(out);
                }));
    }

    /** Handles another node's response. */
    public void onResponse(ByteBuf item) {
        complete(Primitives.readVarint(item), KeyResponse.read(item));
    }
}
