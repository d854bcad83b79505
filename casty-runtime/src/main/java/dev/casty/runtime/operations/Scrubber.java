package dev.casty.runtime.operations;

import dev.casty.Cancellable;
import dev.casty.inspect.RepairResult;
import dev.casty.runtime.storage.journal.Scrubbing;
import dev.casty.runtime.time.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Scrubs this node's journal periodically and on request, and coordinates the scrubs of all nodes. Thread-safe. */
final class Scrubber {
    private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);
    private static final Duration FIRST_DELAY = Duration.ofHours(1);
    private static final Duration INTERVAL = Duration.ofDays(1);
    private static final long POLL_MILLIS = 50;
    private static final String RUNNING = "running";

    private final Scheduler scheduler;
    private final NodeStates states;
    private final Map<Step, CompletableFuture<String>> latest = new ConcurrentHashMap<>();
    private Cancellable timer = () -> {};
    private boolean isClosed;

    /** A request to a node. A step may take longer than a call, so its result is polled. */
    enum Step {
        PREPARE,
        POLL_PREPARE,
        SCRUB,
        POLL_SCRUB
    }

    Scrubber(Scheduler scheduler, NodeStates states) {
        this.scheduler = scheduler;
        this.states = states;
    }

    void start(NodeCalls calls) {
        if (Scrubbing.isNeededBy(states.own())) {
            schedule(calls, FIRST_DELAY);
        }
    }

    private synchronized void schedule(NodeCalls calls, Duration delay) {
        if (!isClosed) {
            timer = scheduler.schedule(delay.toNanos(), () -> {
                var _ = scrub(calls, List.of(calls.self())).thenAccept(result -> {
                    if (!result.isComplete()) {
                        LOG.warn(
                                "The journal's daily scrub was incomplete, so erased values may remain in its files:"
                                        + " {}",
                                result.problems());
                    }
                });
                schedule(calls, INTERVAL);
            });
        }
    }

    /** Answers with an empty string if the step has succeeded, and otherwise with its status. */
    byte[] answer(Step step) {
        if (step == Step.PREPARE) {
            latest.put(Step.POLL_PREPARE, states.prepareScrub());
        } else if (step == Step.SCRUB) {
            latest.put(Step.POLL_SCRUB, Scrubbing.scrub(states.own()).thenApply(_ -> ""));
        }
        var result = latest.getOrDefault(pollOf(step), CompletableFuture.completedFuture("it has restarted"));
        return AdminWire.encode(
                out -> out.packString(result.exceptionally(AsyncSteps::reason).getNow(RUNNING)));
    }

    private static Step pollOf(Step step) {
        return step == Step.PREPARE || step == Step.POLL_PREPARE ? Step.POLL_PREPARE : Step.POLL_SCRUB;
    }

    /** Brings all replicas up to date, and then scrubs the journals of some nodes. */
    static CompletableFuture<RepairResult> scrub(NodeCalls calls, List<String> nodes) {
        var problems = new ArrayList<String>();
        return calls.steps()
                .start(calls::findOwners)
                .thenCompose(owners -> {
                    problems.addAll(owners.gaps());
                    return run(calls, owners.nodes(), Step.PREPARE, problems);
                })
                .thenCompose(_ -> run(calls, nodes, Step.SCRUB, problems))
                .thenApply(done -> new RepairResult(
                        done,
                        0,
                        nodes.size() - done,
                        problems.stream().distinct().toList()));
    }

    /** Completes with the number of nodes on which the step succeeded. */
    private static CompletableFuture<Integer> run(
            NodeCalls calls, List<String> nodes, Step first, List<String> problems) {
        var running = new TreeSet<>(nodes);
        var next = new AtomicReference<>(first);
        int earlierProblems = problems.size();
        return calls.steps()
                .repeat(POLL_MILLIS, () -> {
                    var step = next.getAndSet(pollOf(first));
                    return calls.send(List.copyOf(running), AdminWire.Call.SCRUB, out -> out.packString(step.name()))
                            .thenApply(answers -> {
                                problems.addAll(answers.gaps());
                                running.removeAll(answers.failures().keySet());
                                answers.bodies().forEach((node, in) -> {
                                    var status = in.unpackString();
                                    if (!status.equals(RUNNING) && running.remove(node) && !status.isEmpty()) {
                                        problems.add(node + ": " + status);
                                    }
                                });
                                return !running.isEmpty();
                            });
                })
                .thenApply(_ -> nodes.size() - (problems.size() - earlierProblems));
    }

    synchronized void close() {
        isClosed = true;
        timer.cancel();
    }
}
