package dev.casty.tests.guarantees.execution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.tests.guarantees.bank.Bank;
import dev.casty.tests.guarantees.bank.Workload;
import dev.casty.tests.guarantees.oracle.Oracle;
import dev.casty.tests.guarantees.program.Action;
import dev.casty.tests.guarantees.program.Fault;
import dev.casty.tests.guarantees.program.Program;
import dev.casty.tests.guarantees.trace.Moment;
import dev.casty.tests.guarantees.trace.Observation;
import dev.casty.tests.guarantees.trace.Observation.Aspect;
import dev.casty.tests.guarantees.trace.Observation.Audited;
import dev.casty.tests.guarantees.trace.Observation.Banked;
import dev.casty.tests.guarantees.trace.Observation.Injected;
import dev.casty.tests.guarantees.trace.Observation.Rewound;
import dev.casty.tests.guarantees.trace.Observation.Stuck;
import dev.casty.tests.guarantees.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Starts the errands of a program, and audits the bank at the end. */
final class Banker {
    /** Longer than any errand takes once the faults have ended. */
    private static final long QUIET_MILLIS = 15_000;

    /** Covers a retry that a clock jump has postponed, and the longest backoff. */
    private static final long MAX_WAIT_MILLIS =
            Duration.ofMinutes(Program.CLOCK_RANGE_MINUTES + 10).toMillis();

    /** Nodes answer from their memory until they notice that the database has lost commits. */
    private static final long UNNOTICED_MILLIS = 30_000;

    private final Deployment deployment;
    private final World world;
    private final Recorder recorder;
    private final Workload workload;
    private final List<Moment> starts = new ArrayList<>();

    Banker(Deployment deployment, World world) {
        this.deployment = deployment;
        this.world = world;
        recorder = world.recorder();
        workload = new Workload(() -> recorder.now().id());
    }

    void start(ActorSystem node, Action.Bank errand) {
        var work = workload.prepare(errand);
        var bank = bank(node);
        starts.add(recorder.now());
        world.fork(node, () -> work.accept(bank));
    }

    /** Must be called when all faults have ended. Checks the states in memory, and again after a crash of all nodes. */
    List<Observation> audit(Trace trace) {
        if (starts.isEmpty()) {
            return List.of();
        }
        try {
            settle(trace);
            deployment.advance(QUIET_MILLIS);
            deployment.nodes().forEach(Banker::requireNothingHeld);
            check(trace);
            deployment.crashAll();
            check(trace);
            return List.of(new Banked(recorder.now(), workload.committed()));
        } catch (AssertionError e) {
            return List.of(new Audited(recorder.now(), Aspect.BANK, "the history", "", e.toString()));
        }
    }

    /** Waits until the sagas have ended, and no delivery of an account is pending. */
    private void settle(Trace trace) {
        long end = trace.end().millis() + MAX_WAIT_MILLIS;
        for (long pause = 1_000; !finishPayments(); pause *= 2) {
            assertThat(recorder.now().millis())
                    .as(
                            "the time until the sagas have ended, which are %s and have been %s",
                            workload.runningPayments(bank()), recorder.trace().all(Stuck.class))
                    .isLessThan(end);
            deployment.advance(Math.min(pause, Oracle.PATIENCE_MILLIS));
        }
        for (long pause = 1_000; !workload.hasAllMoney(bank()) && recorder.now().millis() < end; pause *= 2) {
            deployment.advance(Math.min(pause, Oracle.PATIENCE_MILLIS));
        }
    }

    /**
     * A saga doesn't judge a step by its body. If a step times out after a restart, it may therefore
     * have done other work than its transaction, and the transaction of its undo method waits for an operator.
     */
    private boolean finishPayments() {
        workload.skipNeedlessRefunds(bank(), saga -> wasStuck(saga, "which may not have taken effect"));
        return workload.finishPayments(bank(), saga -> wasStuck(saga, "NoReplyException"));
    }

    private boolean wasStuck(String saga, String cause) {
        return recorder.trace().all(Stuck.class).stream()
                .anyMatch(each -> each.sender().equals(saga) && each.cause().contains(cause));
    }

    private static void requireNothingHeld(ActorSystem node) {
        assertThat(node.figures())
                .filteredOn(each -> each.measure().name().equals("casty.transactions.held"))
                .singleElement()
                .satisfies(each -> assertThat(each.value()).as("held actors").isZero());
    }

    private void check(Trace trace) {
        workload.check(bank(), lostUntil(trace), world.program().storage().hasReadModels());
    }

    private long lostUntil(Trace trace) {
        boolean isUnnoticed = trace.all(Injected.class).stream().anyMatch(each -> each.fault() == Fault.LOST_COMMITS);
        return trace.all(Rewound.class).stream()
                .filter(each -> each.actor().isEmpty())
                .map(Rewound::at)
                .flatMap(rewind -> Stream.concat(
                        Stream.of(rewind),
                        starts.stream()
                                .filter(each -> isUnnoticed && each.millis() < rewind.millis() + UNNOTICED_MILLIS)))
                .mapToLong(Moment::id)
                .max()
                .orElse(0);
    }

    private Bank bank() {
        return bank(deployment.nodes().getFirst());
    }

    private Bank bank(ActorSystem node) {
        return world.client(deployment.release(node)).bank(node);
    }
}
