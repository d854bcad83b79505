package dev.casty.runtime.operations.backup;

import dev.casty.codec.CodecException;
import dev.casty.journal.JournalException;
import dev.casty.runtime.actor.host.BackupPeers;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.dispatch.Completions;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends the requests of one backup to all nodes, including this one, and blocks for their answers. It waits through the
 * dispatcher, so that time passes in a simulation.
 *
 * @param peers null outside a cluster
 */
record CutClient(
        String self, CutService local, @Nullable BackupPeers peers, Platform platform, BooleanSupplier isCanceled) {

    /** The answers to one round of requests by node, and for each other node the reason why it has none. */
    record Answers<T>(SortedMap<String, T> values, SortedMap<String, String> failures) {}

    SortedSet<String> nodes() {
        var nodes = new TreeSet<>(List.of(self));
        if (peers != null) {
            nodes.addAll(peers.channel().others());
        }
        return nodes;
    }

    /** Sends each node a request, and waits until all have answered or the time is up. */
    <T> Answers<T> ask(
            Collection<String> nodes,
            Function<String, CutRequest> request,
            Function<byte[], T> reader,
            long timeoutNanos) {
        var pending = new TreeMap<String, CompletableFuture<byte[]>>();
        nodes.forEach(each -> pending.put(each, send(each, request.apply(each))));
        await(CompletableFuture.allOf(pending.values().toArray(CompletableFuture<?>[]::new)), timeoutNanos);
        var answers = new Answers<T>(new TreeMap<>(), new TreeMap<>());
        pending.forEach((node, answer) -> {
            if (!answer.isDone()) {
                answer.completeExceptionally(
                        new TimeoutException("it did not respond within " + timeoutNanos / 1_000_000 + " ms"));
            }
            try {
                answers.values().put(node, reader.apply(answer.join()));
            } catch (CompletionException | CodecException e) {
                answers.failures().put(node, reason(e));
            }
        });
        return answers;
    }

    static String reason(Throwable failure) {
        var cause = Completions.unwrap(failure);
        return Objects.requireNonNullElse(cause.getMessage(), cause.toString());
    }

    /** Doesn't wait, because a node that misses the request releases the cut by itself. */
    void release(Collection<String> nodes, long cut) {
        for (var each : nodes) {
            send(each, new CutRequest(CutRequest.Step.RELEASE, cut)).complete(new byte[0]);
        }
    }

    private CompletableFuture<byte[]> send(String node, CutRequest request) {
        return peers == null || node.equals(self)
                ? local.answer(request.toBytes())
                : peers.channel().send(node, request.toBytes());
    }

    void sleep(long nanos) {
        await(new CompletableFuture<>(), nanos);
    }

    /** Blocks until a future is done or the time is up. Throws if the backup should not continue. */
    void await(CompletableFuture<?> future, long nanos) {
        var thread = Thread.currentThread();
        if (!future.isDone()) {
            var _ = future.whenComplete((_, failure) -> platform.dispatcher().unpark(thread));
        }
        long deadline = platform.clock().nanoTime() + nanos;
        for (long left = nanos; ; left = deadline - platform.clock().nanoTime()) {
            if (isCanceled.getAsBoolean() || thread.isInterrupted()) {
                throw new CancellationException("the backup was canceled");
            } else if (local.isClosed()) {
                throw new JournalException("the backup has failed, because the actor system is closed");
            } else if (future.isDone() || left <= 0) {
                return;
            }
            platform.dispatcher().park(left);
        }
    }
}
