package dev.casty.dashboard.metrics;

import static dev.casty.dashboard.web.Json.array;
import static dev.casty.dashboard.web.Json.object;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The samples of the last hour, which it combines into the points of a chart. Thread-safe. */
final class TimeSeries {
    static final long INTERVAL_MILLIS = 5_000;

    private static final int MAX_MINUTES = 60;
    private static final long MAX_SAMPLES = Duration.ofMinutes(MAX_MINUTES).toMillis() / INTERVAL_MILLIS;
    private static final int POINTS = 60;

    private final Deque<Sample> samples = new ArrayDeque<>();

    /**
     * The measurements of one interval.
     *
     * @param timeMillis the wall-clock time at which the interval began
     * @param rate the messages handled per second
     * @param latency the histogram of the time from a message's arrival to the end of its handler
     * @param askLatency the histogram of the time that callers waited for replies
     * @param oldestMillis the age of the oldest pending effect, or {@link #UNKNOWN}
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Sample(long timeMillis, double rate, int[] latency, int[] askLatency, long oldestMillis) {
        static final long UNKNOWN = -1;
    }

    synchronized void add(Sample sample) {
        samples.addLast(sample);
        if (samples.size() > MAX_SAMPLES) {
            samples.removeFirst();
        }
    }

    /** Returns the points of the last minutes. They are aligned to the wall clock, so that those of all nodes match. */
    synchronized Object toJson(int minutes, long nowMillis) {
        if (minutes < 1 || minutes > MAX_MINUTES) {
            throw new IllegalArgumentException("minutes must be between 1 and " + MAX_MINUTES + ", but was " + minutes);
        }
        long range = Duration.ofMinutes(minutes).toMillis();
        long step = Math.ceilDiv(range, POINTS * INTERVAL_MILLIS) * INTERVAL_MILLIS;
        var byStep = samples.stream()
                .filter(each -> each.timeMillis() >= nowMillis - range)
                .collect(Collectors.groupingBy(
                        each -> each.timeMillis() / step * step, TreeMap::new, Collectors.toList()));
        var points = array(byStep.entrySet(), each -> point(each.getKey(), each.getValue()));
        return object("step", step, "points", points);
    }

    private static Object point(long time, List<Sample> samples) {
        long oldest = samples.stream().mapToLong(Sample::oldestMillis).max().orElse(Sample.UNKNOWN);
        return object(
                "time", time,
                "rate", samples.stream().mapToDouble(Sample::rate).average().orElse(0),
                "latency", sum(samples, Sample::latency),
                "askLatency", sum(samples, Sample::askLatency),
                "oldest", oldest == Sample.UNKNOWN ? null : oldest);
    }

    /** Returns the total count of each non-empty bucket. */
    private static Map<Integer, Long> sum(List<Sample> samples, Function<Sample, int[]> histogram) {
        var totals = new TreeMap<Integer, Long>();
        for (var sample : samples) {
            var counts = histogram.apply(sample);
            for (int bucket = 0; bucket < counts.length; bucket++) {
                if (counts[bucket] > 0) {
                    totals.merge(bucket, (long) counts[bucket], Long::sum);
                }
            }
        }
        return totals;
    }
}
