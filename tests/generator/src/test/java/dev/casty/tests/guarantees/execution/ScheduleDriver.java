package dev.casty.tests.guarantees.execution;

import dev.casty.tests.guarantees.oracle.Oracle;
import dev.casty.tests.guarantees.program.Fault;
import dev.casty.tests.guarantees.program.Program;
import dev.casty.tests.guarantees.schedules.Diary;
import dev.casty.tests.guarantees.schedules.DiaryRef;
import dev.casty.tests.guarantees.schedules.Runs;
import dev.casty.tests.guarantees.trace.Observation;
import dev.casty.tests.guarantees.trace.Observation.Aspect;
import dev.casty.tests.guarantees.trace.Observation.Audited;
import dev.casty.tests.guarantees.trace.Observation.Counted;
import dev.casty.tests.guarantees.trace.Trace;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Starts the schedules of a program, and audits the times that they have recorded. */
final class ScheduleDriver {
    /** How long a schedule may take to start on a healthy system. */
    private static final Duration STARTUP = Duration.ofSeconds(15);

    /** The audit moves the clock by this much, so that both schedules miss some times. */
    private static final Duration DOWNTIME = Duration.ofMinutes(4);

    /** Covers a retry that a clock jump has postponed, and the longest backoff. */
    private static final long MAX_WAIT_MILLIS =
            Duration.ofMinutes(Program.CLOCK_RANGE_MINUTES + 10).toMillis();

    private final Deployment deployment;
    private final Recorder recorder;
    private @Nullable Instant start;

    ScheduleDriver(Deployment deployment, World world) {
        this.deployment = deployment;
        recorder = world.recorder();
    }

    void start() {
        start = now();
        deployment.startSchedules();
    }

    /** Returns the time until the wall clock is next at this offset from a full minute. */
    long millisUntil(int offsetMillis) {
        return Math.floorMod(offsetMillis - now().toEpochMilli(), Runs.PERIOD.toMillis());
    }

    /** Must be the last audit, because it moves the clock. */
    List<Observation> audit(Trace trace) {
        if (start == null) {
            return List.of();
        }
        var audits = new ArrayList<Observation>();
        // A fault may delay the start, or restore a backup from before it.
        var runningSince = trace.isUndisturbed() ? start.plus(STARTUP) : Instant.MAX;
        if (trace.isUndisturbed()) {
            var times = read().skipping();
            audits.add(expect("the times without downtime", Runs.withoutGaps(times, runningSince), times));
        }
        var resumed = skipAhead(trace);
        var runs = awaitRuns(resumed);
        var skipping = runs.expectedSkipping(resumed.minus(DOWNTIME), resumed.minus(Runs.PERIOD));
        audits.add(expect("whether " + runs + " has reached " + resumed, true, runs.haveReached(resumed)));
        audits.add(expect("the times with catchUp", runs.expectedCatchingUp(runningSince), runs.catchingUp()));
        audits.add(expect("the times without catchUp", skipping, runs.skipping()));
        audits.add(new Counted(recorder.now(), Aspect.SCHEDULE, runs.size()));
        return audits;
    }

    /** Moves the clock beyond any time that it has shown before, and returns the new time. */
    private Instant skipAhead(Trace trace) {
        var jump = DOWNTIME.plusMinutes(trace.has(Fault.CLOCK_JUMP) ? Program.CLOCK_JUMP_MINUTES : 0);
        recorder.clockMoved(jump.toMillis());
        deployment.moveClock(jump.toMillis());
        return now();
    }

    private Runs awaitRuns(Instant due) {
        long end = recorder.now().millis() + MAX_WAIT_MILLIS;
        for (long pause = 1_000; ; pause = Math.min(2 * pause, Oracle.PATIENCE_MILLIS)) {
            deployment.advance(pause);
            var runs = read();
            if (runs.haveReached(due) || recorder.now().millis() > end) {
                return runs;
            }
        }
    }

    private Runs read() {
        return DiaryRef.of(deployment.nodes().getFirst()).ask(new Diary.Read(), Client.ASK_TIMEOUT);
    }

    private Audited expect(String subject, Object expected, Object actual) {
        return new Audited(recorder.now(), Aspect.SCHEDULE, subject, expected, actual);
    }

    private Instant now() {
        return deployment.nodes().getFirst().clock().instant();
    }
}
