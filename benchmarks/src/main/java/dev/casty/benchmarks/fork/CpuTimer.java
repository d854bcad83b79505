package dev.casty.benchmarks.fork;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Measures the CPU time that a changing set of processes uses from now on. On Linux, the time of a process that ends
 * meanwhile, such as an autovacuum worker, passes to its parent. Elsewhere it is lost, and the result is too low.
 */
public final class CpuTimer {
    /** The position of {@code cutime} in {@code /proc/PID/stat} after the command's name. {@code cstime} follows. */
    private static final int CHILDREN_FIELD = 13;

    private static final long NANOS_PER_TICK = 10_000_000;

    private final Supplier<Stream<ProcessHandle>> processes;
    private final long startNanos;

    CpuTimer(Supplier<Stream<ProcessHandle>> processes) {
        this.processes = processes;
        startNanos = totalNanos();
    }

    /** Returns the sum for all processes. */
    public long elapsedNanos() {
        return Math.max(0, totalNanos() - startNanos);
    }

    private long totalNanos() {
        return processes
                .get()
                .mapToLong(each -> ownNanos(each) + endedChildrenNanos(each))
                .sum();
    }

    private static long ownNanos(ProcessHandle process) {
        return process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
    }

    private static long endedChildrenNanos(ProcessHandle process) {
        try {
            var stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"));
            var fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            return NANOS_PER_TICK
                    * (Long.parseLong(fields[CHILDREN_FIELD]) + Long.parseLong(fields[CHILDREN_FIELD + 1]));
        } catch (IOException endedOrNotLinux) {
            return 0;
        }
    }
}
