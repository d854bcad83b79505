package dev.casty.benchmarks.fork;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Measures how long this JVM's compiler threads have been running or waiting for a core. The JVM's own counter serves only
 * where Linux's scheduler statistics are missing: it ignores a compilation until it ends, which can take ten seconds under load.
 */
public final class CompilerTime {
    private static final Path THREADS = Path.of("/proc/self/task");
    private static final boolean HAS_STATISTICS = Files.exists(Path.of("/proc/self/schedstat"));

    /** Includes the threads that have ended. */
    private static final Map<Path, Long> NANOS_BY_THREAD = new HashMap<>();

    private CompilerTime() {}

    public static synchronized long millis() {
        if (!HAS_STATISTICS) {
            return ManagementFactory.getCompilationMXBean().getTotalCompilationTime();
        }
        try (var threads = Files.list(THREADS)) {
            threads.forEach(CompilerTime::sample);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return TimeUnit.NANOSECONDS.toMillis(
                NANOS_BY_THREAD.values().stream().mapToLong(Long::longValue).sum());
    }

    private static void sample(Path thread) {
        try {
            if (Files.readString(thread.resolve("comm")).contains("Compiler")) {
                var nanos = Files.readString(thread.resolve("schedstat")).split(" ", -1);
                NANOS_BY_THREAD.put(thread, Long.parseLong(nanos[0]) + Long.parseLong(nanos[1]));
            }
        } catch (IOException _) {
            // The thread has ended, and keeps its last sample.
        }
    }
}
