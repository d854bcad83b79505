package dev.casty.testkit.run;

import dev.casty.testkit.scheduler.StallError;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Detects a stalled simulation, whose only runnable thread is blocked in real time or computes endlessly. */
final class StallDetector {
    /** The interval between calls of {@link #check}. */
    static final long CHECK_MILLIS = 250;

    /** The system property that overrides how many seconds a thread may block, for example to start a container. */
    private static final String MAX_BLOCKED_PROPERTY = "casty.patience";

    private static final long MAX_BLOCKED_SECONDS = 10;
    private static final Duration MAX_COMPUTATION = Duration.ofMinutes(1);
    private static final int MAX_FRAMES = 20;

    private final SimulationRun run;
    private final Thread test;
    private final Supplier<TimeReading> timeSource;
    private Progress last;
    private TimeReading before;

    /** The running thread, the step count and, if the thread is blocked, its stack. */
    private record Progress(Thread thread, long steps, boolean isBlocked, String stackTrace) {}

    /**
     * A reading of elapsed time.
     *
     * @param real wall-clock time
     * @param cpu the CPU time of this process, which may barely advance on an overloaded machine
     */
    record TimeReading(Duration real, Duration cpu) {
        static TimeReading now() {
            var real = Duration.ofNanos(System.nanoTime());
            return new TimeReading(
                    real, ProcessHandle.current().info().totalCpuDuration().orElse(real));
        }

        /** Returns how long a busy thread can have run since the earlier reading. */
        Duration computingSince(TimeReading before) {
            var elapsed = real.minus(before.real);
            var cpuUsed = cpu.minus(before.cpu);
            return elapsed.compareTo(cpuUsed) < 0 ? elapsed : cpuUsed;
        }
    }

    StallDetector(SimulationRun run, Thread test) {
        this(run, test, TimeReading::now);
    }

    StallDetector(SimulationRun run, Thread test, Supplier<TimeReading> timeSource) {
        this.run = run;
        this.test = test;
        this.timeSource = timeSource;
        last = now();
        before = timeSource.get();
    }

    private Progress now() {
        var scheduler = run.scheduler();
        var thread = scheduler == null ? test : scheduler.holder().thread();
        var stack = thread.getStackTrace();
        boolean isBlocked = switch (thread.getState()) {
            case WAITING, TIMED_WAITING, BLOCKED -> true;
            default -> false;
        };
        var stackTrace = isBlocked
                ? Arrays.stream(stack)
                        .limit(MAX_FRAMES)
                        .map(each -> "\n    at " + each)
                        .collect(Collectors.joining())
                : "";
        return new Progress(thread, scheduler == null ? 0 : scheduler.steps(), isBlocked, stackTrace);
    }

    /**
     * Compares the run's progress with that of the previous call.
     *
     * @throws StallError if it has made no progress for too long, in which case the run is abandoned
     */
    void check() {
        var previous = last;
        last = now();
        if (!last.equals(previous)) {
            before = timeSource.get();
            return;
        }
        var after = timeSource.get();
        var stalledFor = last.isBlocked() ? after.real().minus(before.real()) : after.computingSince(before);
        var limit = last.isBlocked()
                ? Duration.ofSeconds(Long.getLong(MAX_BLOCKED_PROPERTY, MAX_BLOCKED_SECONDS))
                : MAX_COMPUTATION;
        if (stalledFor.compareTo(limit) > 0) {
            throw abandon(stalledFor);
        }
    }

    private StallError abandon(Duration stalledFor) {
        var scheduler = run.scheduler();
        var work = scheduler == null ? "" : scheduler.holder().describeWork();
        var culprit = work.isEmpty() ? "The test itself" : "The handler of " + work;
        var failure = new StallError(culprit
                + (last.isBlocked() ? " has been blocked in real time" : " has been computing")
                + " for " + stalledFor.toSeconds() + " s, which stalls the simulation. "
                + (work.isEmpty()
                        ? "Advance virtual time with advance(...), await(...) or an ask."
                        : "Use the context's timers for delays, and replace external systems with fakes.")
                + (last.isBlocked() ? " It is blocked here:" + last.stackTrace() : ""));
        if (!last.isBlocked()) {
            failure.setStackTrace(last.thread().getStackTrace());
        }
        run.abandon(failure);
        if (scheduler == null) {
            test.interrupt();
        }
        return failure;
    }
}
