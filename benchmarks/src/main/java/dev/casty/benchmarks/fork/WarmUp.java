package dev.casty.benchmarks.fork;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Decides when a warm-up ends: once JIT compilation has settled, or at a time limit.
 *
 * <p>Compilation has settled if the compilers were busy for less than a tenth of a trailing window. A warm-up also lasts
 * at least a quarter of its limit, because code that waits for I/O reaches the optimizing compiler's thresholds only after a lull.
 */
public final class WarmUp {
    /** The share of the time below which the compilers count as idle. */
    public static final double MAX_COMPILER_SHARE = 0.1;

    private static final long MIN_WINDOW_MILLIS = 1_000;
    private static final long MAX_WINDOW_MILLIS = 5_000;

    private final long limitMillis;
    private final long windowMillis;
    private final LongSupplier compilerMillis;
    private final LongSupplier clockMillis;
    private final long startMillis;
    private final List<Sample> samples = new ArrayList<>();
    private boolean settled;

    private record Sample(long elapsedMillis, long compilerMillis) {}

    /** Starts a warm-up of this JVM. */
    public WarmUp(Duration limit) {
        this(limit, CompilerTime::millis);
    }

    /** Starts a warm-up of other JVMs, given their total compilation time. */
    public WarmUp(Duration limit, LongSupplier compilerMillis) {
        this(limit, compilerMillis, () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
    }

    WarmUp(Duration limit, LongSupplier compilerMillis, LongSupplier clockMillis) {
        this.compilerMillis = compilerMillis;
        this.clockMillis = clockMillis;
        limitMillis = limit.toMillis();
        windowMillis = Math.clamp(limitMillis / 8, MIN_WINDOW_MILLIS, MAX_WINDOW_MILLIS);
        startMillis = clockMillis.getAsLong();
        samples.add(new Sample(0, compilerMillis.getAsLong()));
    }

    /** Samples the compilers and returns whether to stop. Call it after each slice of work. */
    public boolean isOver() {
        var now = new Sample(clockMillis.getAsLong() - startMillis, compilerMillis.getAsLong());
        samples.add(now);
        while (now.elapsedMillis - samples.get(1).elapsedMillis >= windowMillis) {
            samples.removeFirst();
        }
        long window = now.elapsedMillis - samples.getFirst().elapsedMillis;
        long compiling = now.compilerMillis - samples.getFirst().compilerMillis;
        settled = window >= windowMillis && compiling < MAX_COMPILER_SHARE * window;
        return now.elapsedMillis >= (settled ? limitMillis / 4 : limitMillis);
    }

    /** Returns whether compilation had settled at the last call of {@link #isOver}. */
    public boolean hasSettled() {
        return settled;
    }
}
