package dev.casty.cluster.routing;

import dev.casty.cluster.link.ActorAddress;
import dev.casty.cluster.link.RequestKind;
import dev.casty.cluster.wire.Primitives;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Asks the other nodes whether they are spawning an actor. A spawn returns its ref at once, so the ref can reach
 * another node before the actor exists. Runs on the loop.
 */
public final class PendingSpawns {

    private static final long TIMEOUT_NANOS = 500_000_000;
    private static final long RETRY_NANOS = 10_000_000;

    private PendingSpawns() {}

    /** Makes a node answer such requests. */
    public static void serve(NamedTargets targets) {
        targets.context().links().requests().serve(RequestKind.SPAWNING, request -> {
            boolean isSpawning = isSpawning(targets, Primitives.readString(request, ActorAddress.MAX_NAME_BYTES));
            return CompletableFuture.completedFuture(out -> out.writeBoolean(isSpawning));
        });
    }

    private static boolean isSpawning(NamedTargets targets, String name) {
        var target = targets.existingTarget(name);
        return target != null && target.isSpawning();
    }

    /** Runs a task as soon as the actor is no longer absent, or no node is spawning it. Each spawn has a timeout. */
    public static void await(NamedTargets targets, String name, BooleanSupplier isAbsent, Runnable task) {
        if (!isAbsent.getAsBoolean()) {
            task.run();
            return;
        }
        find(targets.context(), name, isSpawning -> {
            if (isSpawning || isSpawning(targets, name)) {
                targets.context().loop().schedule(RETRY_NANOS, () -> await(targets, name, isAbsent, task));
            } else {
                task.run();
            }
        });
    }

    /** Reports whether any node that responds is spawning the actor. */
    static void find(TargetContext context, String name, Consumer<Boolean> result) {
        var links = context.links();
        var responses = links.all().stream()
                .map(each -> links.requests()
                        .send(
                                each.peer(),
                                RequestKind.SPAWNING,
                                out -> Primitives.writeString(out, name),
                                in -> Primitives.readByte(in) != 0))
                .toList();
        var timeout = context.loop().schedule(TIMEOUT_NANOS, () -> responses.forEach(each -> each.complete(false)));
        var _ = CompletableFuture.allOf(responses.toArray(CompletableFuture<?>[]::new))
                .whenComplete((_, failure) -> {
                    timeout.cancel();
                    boolean isSpawning =
                            responses.stream().anyMatch(each -> !each.isCompletedExceptionally() && each.resultNow());
                    context.loop().execute(() -> result.accept(isSpawning));
                });
    }
}
