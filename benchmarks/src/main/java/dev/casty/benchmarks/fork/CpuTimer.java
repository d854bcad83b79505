package dev.casty.benchmarks.fork;

import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Measures the CPU time that some processes use from now on. It misses processes that start or end meanwhile. */
public final class CpuTimer {
    private final Map<ProcessHandle, Long> startNanos;

    CpuTimer(Stream<ProcessHandle> processes) {
        startNanos = processes.collect(Collectors.toMap(Function.identity(), CpuTimer::cpuNanos));
    }

    /** Returns the sum for all processes. */
    public long elapsedNanos() {
        return startNanos.entrySet().stream()
                .mapToLong(each -> Math.max(0, cpuNanos(each.getKey()) - each.getValue()))
                .sum();
    }

    private static long cpuNanos(ProcessHandle process) {
        return process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
    }
}
