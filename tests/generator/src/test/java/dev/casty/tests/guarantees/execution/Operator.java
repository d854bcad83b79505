package dev.casty.tests.guarantees.execution;

import dev.casty.ActorSystem;
import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.EffectReport;
import dev.casty.inspect.Operations;
import dev.casty.inspect.RepairAction;
import dev.casty.inspect.RepairResult;
import dev.casty.tests.guarantees.program.Action;
import dev.casty.tests.guarantees.trace.Observation.Attempt;
import dev.casty.tests.guarantees.trace.Observation.Called;
import dev.casty.tests.guarantees.trace.Observation.RepairRequested;
import dev.casty.tests.guarantees.trace.Observation.Repaired;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Lists and repairs effects through the public API, concurrently with the program and its faults. */
final class Operator {
    /** Longer than a repair keeps trying. */
    private static final long MAX_WAIT_MILLIS = 60_000;

    private static final long POLL_MILLIS = 250;

    private record Job(ActorSystem node, CompletableFuture<?> done) {}

    private final Recorder recorder;
    private final String pathPrefix;
    private final List<Job> jobs = new ArrayList<>();

    Operator(World world) {
        recorder = world.recorder();
        pathPrefix = switch (world.program().storage()) {
            case MEMORY, FILE, DATABASE, HANDOVER -> "/";
            case REPLICAS -> "quorum-" + Cluster.NODES + ":/";
            case SHARED -> "shared:/";
        };
    }

    void start(ActorSystem node, Action.Repair repair) {
        var operations = node.inspector().operations();
        var path = pathPrefix + repair.actor();
        var done = switch (repair.remedy()) {
            case RESTART -> request(repair, "", () -> operations.restart(path));
            case PASSIVATE -> request(repair, "", () -> operations.passivate(path));
            default -> repairEffects(operations, repair, EffectFilter.all().ofActor(path));
        };
        jobs.add(new Job(node, done));
    }

    /** Waits for the repairs of the nodes that are still running. */
    void finish(Deployment deployment) {
        for (long waited = 0; waited < MAX_WAIT_MILLIS; waited += POLL_MILLIS) {
            jobs.removeIf(each -> each.done().isDone() || !deployment.nodes().contains(each.node()));
            if (jobs.isEmpty()) {
                return;
            }
            deployment.advance(POLL_MILLIS);
        }
    }

    private CompletableFuture<?> repairEffects(Operations operations, Action.Repair repair, EffectFilter filter) {
        var action = RepairAction.valueOf(repair.remedy().name());
        return operations
                .effects(filter, "", 10)
                .thenCompose(page -> CompletableFuture.allOf(page.effects().stream()
                        .filter(each -> action.appliesTo(each) && (action == RepairAction.RETRY || isTraceable(each)))
                        .map(each -> request(
                                repair, targetOf(each), () -> operations.repair(action, filter.withId(each.id()))))
                        .toArray(CompletableFuture<?>[]::new)));
    }

    /** The oracle can attribute a delivery id to an effect only if a handler has seen it. */
    private boolean isTraceable(EffectReport effect) {
        var trace = recorder.trace();
        return effect.kind() == EffectReport.Kind.REMINDER
                || Stream.concat(
                                trace.all(Attempt.class).stream().map(Attempt::deliveryId),
                                trace.all(Called.class).stream().map(Called::deliveryId))
                        .anyMatch(targetOf(effect)::equals);
    }

    private static String targetOf(EffectReport effect) {
        return effect.id().replaceFirst("(@-?\\d+| stashed| deferred)$", "");
    }

    private CompletableFuture<?> request(
            Action.Repair repair, String target, Supplier<CompletableFuture<RepairResult>> call) {
        var request = new RepairRequested(recorder.now(), repair.remedy(), repair.actor(), target);
        recorder.add(request);
        return call.get().thenAccept(result -> {
            if (result.repaired() > 0) {
                recorder.add(new Repaired(recorder.now(), request));
            }
        });
    }
}
