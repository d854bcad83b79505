package dev.casty.cluster.routing;

import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.link.RequestKind;
import dev.casty.cluster.wire.Primitives;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Asks the other nodes whether they are spawning an actor. A spawn returns its ref at once, so the ref can reach
 * another node before the actor exists. Runs on the loop.
 */
public final class PendingSpawns {

    private static final long TIMEOUT_NANOS = 500_000_000;

    private PendingSpawns() {}

    /** Makes a node answer such requests. */
    public static void serve(NamedTargets targets) {
        targets.context().links().requests().serve(RequestKind.SPAWNING, request -> {
            var target = targets.existingTarget(Primitives.readString(request, ActorAddress.MAX_NAME_BYTES));
            boolean isSpawning = target != null && target.isSpawning();
            return CompletableFuture.completedFuture(out -> out.writeBoolean(isSpawning));
        });
    }

    /** Reports whether any node that responds is spawning the actor. */
    static void find(NamedTarget target, Consumer<Boolean> result) {
        var links = target.context.links();
        var responses = links.all().stream()
                .map(each -> links.requests()
                        .send(
                                each.peer(),
                                RequestKind.SPAWNING,
                                out -> Primitives.writeString(out, target.name()),
                                in -> Primitives.readByte(in) != 0))
                .toList();
        var timeout =
                target.context.loop().schedule(TIMEOUT_NANOS, () -> responses.forEach(each -> each.complete(false)));
        var unused = CompletableFuture.allOf(responses.toArray(CompletableFuture<?>[]::new))
                .whenComplete((any, failure) -> {
                    timeout.cancel();
                    boolean isSpawning =
                            responses.stream().anyMatch(each -> !each.isCompletedExceptionally() && each.resultNow());
                    target.context.loop().execute(() -> result.accept(isSpawning));
                });
    }
}
