package dev.casty.testkit;

import java.time.Duration;
import java.util.Arrays;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Detects a stalled simulation, whose only runnable thread is blocked in real time or computes endlessly. */
final class Standstill {
    /** The interval between calls of {@link #look}. */
    static final long CHECK_MILLIS = 250;

    /** The system property that overrides how many seconds a thread may block, for example to start a container. */
    private static final String PATIENCE = "casty.patience";

    private static final long LONGEST_WAIT_SECONDS = 10;
    private static final Duration LONGEST_COMPUTATION = Duration.ofMinutes(1);
    private static final int SHOWN = 20;

    private final Run run;
    private final Thread test;
    private final Supplier<Spent> spent;
    private Look last;
    private Spent before;

    /** The running thread, the step count and, if the thread is blocked, its stack. */
    private record Look(Thread thread, long steps, boolean waits, String at) {}

    /**
     * A reading of elapsed time.
     *
     * @param real wall-clock time
     * @param computed the CPU time of this process, which may barely advance on an overloaded machine
     */
    record Spent(Duration real, Duration computed) {
        static Spent now() {
            var real = Duration.ofNanos(System.nanoTime());
            return new Spent(
                    real, ProcessHandle.current().info().totalCpuDuration().orElse(real));
        }

        /** Returns how long a busy thread can have run since the earlier reading. */
        Duration computingSince(Spent before) {
            var passed = real.minus(before.real);
            var had = computed.minus(before.computed);
            return passed.compareTo(had) < 0 ? passed : had;
        }
    }

    Standstill(Run run, Thread test) {
        this(run, test, Spent::now);
    }

    Standstill(Run run, Thread test, Supplier<Spent> spent) {
        this.run = run;
        this.test = test;
        this.spent = spent;
        last = now();
        before = spent.get();
    }

    private Look now() {
        var scheduler = run.scheduler();
        var thread = scheduler == null ? test : scheduler.holder().thread();
        var stack = thread.getStackTrace();
        boolean waits = switch (thread.getState()) {
            case WAITING, TIMED_WAITING, BLOCKED -> true;
            default -> false;
        };
        var at = waits
                ? Arrays.stream(stack)
                        .limit(SHOWN)
                        .map(each -> "\n    at " + each)
                        .collect(Collectors.joining())
                : "";
        return new Look(thread, scheduler == null ? 0 : scheduler.steps(), waits, at);
    }

    /**
     * Compares the run's progress with that of the previous call.
     *
     * @throws StandstillError if it has made no progress for too long, in which case the run is abandoned
     */
    void look() {
        var seen = last;
        last = now();
        if (!last.equals(seen)) {
            before = spent.get();
            return;
        }
        var after = spent.get();
        var still = last.waits() ? after.real().minus(before.real()) : after.computingSince(before);
        var longest =
                last.waits() ? Duration.ofSeconds(Long.getLong(PATIENCE, LONGEST_WAIT_SECONDS)) : LONGEST_COMPUTATION;
        if (still.compareTo(longest) > 0) {
            throw giveUp(still);
        }
    }

    private StandstillError giveUp(Duration still) {
        var scheduler = run.scheduler();
        var work = scheduler == null ? "" : scheduler.holder().describeWork();
        var who = work.isEmpty() ? "The test itself" : "The handler of " + work;
        var failure = new StandstillError(who
                + (last.waits() ? " has been blocked in real time" : " has been computing")
                + " for " + still.toSeconds() + " s, which stalls the simulation. "
                + (work.isEmpty()
                        ? "Advance virtual time with advance(...), await(...) or an ask."
                        : "Use the context's timers for delays, and replace external systems with fakes.")
                + (last.waits() ? " It is blocked here:" + last.at() : ""));
        if (!last.waits()) {
            failure.setStackTrace(last.thread().getStackTrace());
        }
        run.abandon(failure);
        if (scheduler == null) {
            test.interrupt();
        }
        return failure;
    }
}
