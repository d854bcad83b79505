package dev.casty.cluster.replicated.keys;

import dev.casty.cluster.hosting.ActivationRequest.Outcome;
import dev.casty.cluster.hosting.HostingStrategy;
import dev.casty.cluster.link.RequestKind;
import dev.casty.cluster.routing.TargetContext;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.storage.PeerStorages;
import dev.casty.journal.JournalUnavailableException;
import dev.casty.journal.KeyPage;
import io.netty.buffer.ByteBuf;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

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
    private final Function<Shard, HostingStrategy> strategies;

    public KeyQueries(TargetContext context, PeerStorages storages, Function<Shard, HostingStrategy> strategies) {
        this.context = context;
        this.storages = storages;
        this.strategies = strategies;
        context.links().requests().serve(RequestKind.KEYS, this::onQuery);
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
        var loop = context.loop();
        var attempt = new CompletableFuture<KeyResponse>();
        var _ = attempt.thenAccept(response -> {
            if (response instanceof KeyResponse.Found(var page)) {
                result.complete(page);
            } else if (loop.nanoTime() - deadline < 0) {
                loop.schedule(RETRY_NANOS, () -> attempt(query, result, deadline));
            } else {
                result.completeExceptionally(unavailable(query, response));
            }
        });
        loop.schedule(
                RESPONSE_TIMEOUT_NANOS,
                () -> attempt.complete(new KeyResponse.RetryLater("its owner did not respond")));
        answer(query, response -> {
            if (response instanceof KeyResponse.Redirect(long owner)) {
                send(query, owner, attempt);
            } else {
                attempt.complete(response);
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

    private void send(KeyQuery query, long owner, CompletableFuture<KeyResponse> attempt) {
        var peer = storages.livePeer(owner);
        if (peer == null || peer.equals(context.self())) {
            attempt.complete(new KeyResponse.RetryLater("its owner can't be reached"));
            return;
        }
        var request = context.links().requests().send(peer, RequestKind.KEYS, query::write, KeyResponse::read);
        var _ = request.handle((response, failure) -> attempt.complete(
                failure == null
                        ? response
                        : new KeyResponse.RetryLater(
                                "its owner " + peer.address() + " has not answered: " + failure.getMessage())));
        var _ = attempt.thenApply(_ -> request.cancel(false));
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

    private CompletableFuture<Consumer<ByteBuf>> onQuery(ByteBuf request) {
        var answered = new CompletableFuture<Consumer<ByteBuf>>();
        answer(KeyQuery.read(request), response -> answered.complete(response::write));
        return answered;
    }
}
