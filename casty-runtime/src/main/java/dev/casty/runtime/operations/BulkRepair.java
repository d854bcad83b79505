package dev.casty.runtime.operations;

import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.EffectReport;
import dev.casty.inspect.RepairAction;
import dev.casty.inspect.RepairResult;
import dev.casty.runtime.durable.effects.repair.ActorRepair;
import dev.casty.runtime.durable.effects.repair.ActorRepair.Outcome;
import dev.casty.runtime.durable.effects.repair.EffectIds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Runs one repair: it lists a page of effects, has their owners repair them, pauses, and continues after that page. An
 * attempt that is interrupted, as by a failover, is repeated with the same effects. Its steps run in sequence.
 */
final class BulkRepair {
    private static final int BATCH_SIZE = 250;
    private static final long PAUSE_MILLIS = 50;
    private static final long RETRY_MILLIS = 250;
    /** Longer than a failover. */
    private static final long MAX_STALL_MILLIS = 30_000;

    private static final long MAX_INDEXING_MILLIS = 120_000;
    private static final int MAX_PROBLEMS = 20;
    private static final String UNSAFE_RESEND = "dead letters can't be resent with the consistency level ONE, because a"
            + " network partition could duplicate or lose messages. Have the application send a new message, then drop"
            + " the dead letter";

    private final NodeCalls calls;
    private final NodeStates states;
    private final AsyncSteps steps;
    private final RepairAction action;
    private final EffectFilter filter;
    private final Consumer<RepairResult> progress;
    private final Set<String> problems = new LinkedHashSet<>();
    /** The id of the one reminder to cancel, or an empty string. It is looked up by name, since it may have ticked. */
    private final String reminderId;
    /** The actors of the calls that were dropped, by id. The results and withdrawals that this causes must remain. */
    private final Map<String, String> droppedCalls = new HashMap<>();

    private EffectPosition position = EffectPosition.START;
    /** Excludes later dead letters, or a message that fails again could be resent forever. */
    private long newestDeadMillis;

    private long lastProgressNanos;
    private long repaired;
    private long skipped;
    private long failed;

    /** The part of a batch that concerns one actor. */
    private static final class Job {
        final ActorRepair request;
        int remaining;
        String problem = "no node that owns it has answered";

        Job(ActorRepair request) {
            this.request = request;
            remaining = request.effects().size();
        }
    }

    BulkRepair(
            NodeCalls calls,
            NodeStates states,
            RepairAction action,
            EffectFilter filter,
            Consumer<RepairResult> progress) {
        this.calls = calls;
        this.states = states;
        this.action = action;
        reminderId = action == RepairAction.CANCEL
                        && EffectIds.isReminder(filter.id())
                        && !filter.actor().isEmpty()
                ? filter.id()
                : "";
        this.filter = narrow(reminderId.isEmpty() ? filter : filter.withId(""), action);
        this.progress = progress;
        steps = calls.steps();
        lastProgressNanos = steps.nanoTime();
    }

    /** Avoids paging through effects that the action doesn't apply to. */
    private static EffectFilter narrow(EffectFilter filter, RepairAction action) {
        return switch (action) {
            case RETRY -> filter.statuses().isEmpty() ? filter.withStatus(EffectReport.Status.FAILING) : filter;
            case RESEND -> filter.statuses().isEmpty() ? filter.withStatus(EffectReport.Status.DEAD_LETTER) : filter;
            case FIRE, CANCEL -> filter.kinds().isEmpty() ? filter.ofKind(EffectReport.Kind.REMINDER) : filter;
            case DROP -> filter;
        };
    }

    CompletableFuture<RepairResult> run() {
        var loop = steps.repeat(
                PAUSE_MILLIS,
                () -> calls.effects(
                                new EffectQuery(filter, position, BATCH_SIZE, !position.equals(EffectPosition.START)))
                        .thenCompose(this::repair));
        var result = loop.thenApply(_ -> totals());
        var _ = result.whenComplete((_, failure) -> loop.cancel(false));
        return result;
    }

    private RepairResult totals() {
        return new RepairResult(repaired, skipped, failed, List.copyOf(problems));
    }

    private CompletableFuture<Boolean> repair(EffectMatches page) {
        if (page.isIndexing && steps.millisSince(lastProgressNanos) < MAX_INDEXING_MILLIS) {
            return CompletableFuture.completedFuture(true);
        } else if (position.equals(EffectPosition.START)) {
            newestDeadMillis = page.newestDeadMillis;
        }
        var effects = page.effects();
        if (filter.actor().isEmpty() || effects.isEmpty()) {
            page.gaps.forEach(this::report); // otherwise the actor's owner has answered, and no other node matters
        }
        position = effects.isEmpty() ? position : EffectPosition.of(effects.getLast());
        var jobs = jobsFor(effects);
        lastProgressNanos = steps.nanoTime();
        return steps.repeat(RETRY_MILLIS, () -> attempt(jobs)).thenApply(_ -> {
            for (var each : jobs) {
                failed += each.remaining;
                report(each.request.path() + ": " + each.problem);
            }
            progress.accept(totals());
            return page.hasMore();
        });
    }

    private List<Job> jobsFor(List<EffectReport> effects) {
        var byActor = new LinkedHashMap<List<String>, List<EffectReport>>();
        for (var each : effects) {
            if (isTarget(each) && isUnsafe(each)) {
                failed++;
                report(each.actor() + ": " + UNSAFE_RESEND);
            } else if (isTarget(each)) {
                if (action == RepairAction.DROP
                        && each.kind() == EffectReport.Kind.CALL
                        && each.id().equals(EffectIds.base(each.id()))) {
                    droppedCalls.put(each.id(), each.actor());
                }
                byActor.computeIfAbsent(List.of(each.actor(), each.node()), _ -> new ArrayList<>())
                        .add(asRequested(each));
            }
        }
        droppedCalls.values().removeIf(actor -> !actor.equals(position.actor()));
        return byActor.values().stream()
                .map(each -> new Job(new ActorRepair(action, each)))
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private boolean isTarget(EffectReport effect) {
        var base = EffectIds.base(effect.id());
        return action.appliesTo(effect)
                && EffectPosition.deadMillis(effect) <= newestDeadMillis
                && !droppedCalls.containsKey(base)
                && (reminderId.isEmpty() || base.equals(EffectIds.base(reminderId)));
    }

    /**
     * A resend takes the next number of its sequence, which another version of the state could give to another message.
     * Checking that the replicas agree wouldn't help, because a partition can begin right after the check.
     */
    private boolean isUnsafe(EffectReport effect) {
        return action == RepairAction.RESEND && states.mayDiverge(effect.actor());
    }

    /** Restores the requested id, so that the owner doesn't cancel a one-shot reminder that has replaced that one. */
    private EffectReport asRequested(EffectReport listed) {
        return reminderId.isEmpty()
                ? listed
                : new EffectReport(
                        listed.actor(),
                        listed.actorType(),
                        listed.node(),
                        reminderId,
                        listed.kind(),
                        EffectReport.Status.PENDING,
                        listed.receiver(),
                        listed.message(),
                        listed.since(),
                        listed.attempts(),
                        listed.lastError());
    }

    /** Sends the jobs to all nodes, since an actor may have moved. Returns whether to repeat the unfinished ones. */
    private CompletableFuture<Boolean> attempt(List<Job> jobs) {
        if (jobs.isEmpty()) {
            return CompletableFuture.completedFuture(false);
        }
        var requests = jobs.stream().map(each -> each.request).toList();
        return calls.findOwners()
                .thenCompose(owners -> calls.send(
                        owners.nodes(),
                        AdminWire.Call.REPAIR,
                        out -> AdminWire.writeList(out, requests, ReportCodec::writeRepair)))
                .thenApply(answers -> {
                    for (var in : answers.bodies().values()) {
                        jobs.forEach(job ->
                                AdminWire.readList(in, ReportCodec::readOutcome).forEach(each -> count(job, each)));
                    }
                    jobs.removeIf(each -> each.remaining == 0);
                    return !jobs.isEmpty() && steps.millisSince(lastProgressNanos) < MAX_STALL_MILLIS;
                });
    }

    private void count(Job job, Outcome outcome) {
        int count = Math.min(outcome.repaired(), job.remaining);
        repaired += count;
        job.remaining -= count;
        job.problem = outcome.problem();
        if (count > 0) {
            lastProgressNanos = steps.nanoTime();
        }
        if (outcome.problem().isEmpty()) {
            skipped += job.remaining;
            job.remaining = 0;
        }
    }

    private void report(String problem) {
        if (problems.size() < MAX_PROBLEMS) {
            problems.add(problem);
        }
    }
}
