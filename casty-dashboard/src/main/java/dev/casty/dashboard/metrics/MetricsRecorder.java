package dev.casty.dashboard.metrics;

import static dev.casty.dashboard.metrics.TimeSeries.INTERVAL_MILLIS;

import dev.casty.ActorSystem;
import dev.casty.dashboard.metrics.TimeSeries.Sample;
import dev.casty.telemetry.Figure;
import dev.casty.telemetry.MessageInfo;
import dev.casty.telemetry.MessageListener;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Samples a system's throughput, latency and backlog every five seconds. It runs even while no page is open, because an
 * operator opens the dashboard after an incident has begun.
 *
 * <p>Messages are counted and timed only while a listener is registered, which slows each of them slightly. Under heavy
 * load the recorder therefore listens for only a fraction of each interval.
 */
public final class MetricsRecorder implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MetricsRecorder.class);

    /** In messages per second. */
    private static final double HEAVY_LOAD = 50_000;

    private static final long HEAVY_LOAD_WINDOW_MILLIS = 250;
    /** A reading visits every actor. With millions of them, intervals are skipped to keep it to 2% of one core. */
    private static final int PAUSE_PER_READING = 50;

    private static final int MAX_SKIPPED_INTERVALS = 5;

    private final ActorSystem system;
    private final TimeSeries series = new TimeSeries();
    private final Latencies latencies = new Latencies();
    private final CountDownLatch closed = new CountDownLatch(1);

    private record Reading(long timeMillis, long nanos, long costNanos, double messages, double oldestSeconds) {}

    private static final class Latencies implements MessageListener {
        private final LatencyHistogram messages = new LatencyHistogram();
        private final LatencyHistogram asks = new LatencyHistogram();

        @Override
        public boolean sampled() {
            return true;
        }

        @Override
        public void ended(MessageInfo message, @Nullable Object running, @Nullable Throwable failure) {
            messages.record(message.waitingNanos() + message.handlingNanos());
        }

        @Override
        public void answered(MessageInfo ask, @Nullable Object context, long nanos, @Nullable Throwable failure) {
            asks.record(nanos);
        }
    }

    private MetricsRecorder(ActorSystem system) {
        this.system = system;
    }

    /** Starts recording, until {@link #close} is called. */
    public static MetricsRecorder start(ActorSystem system) {
        var recorder = new MetricsRecorder(system);
        // A platform thread keeps sampling while handlers occupy all carrier threads.
        Thread.ofPlatform().name("casty-dashboard-metrics").daemon().start(recorder::run);
        return recorder;
    }

    /** Returns the chart points of the last minutes. */
    public Object snapshot(int minutes) {
        return series.toJson(minutes, System.currentTimeMillis());
    }

    private void run() {
        try {
            var last = listen(untilNextInterval(0));
            while (pause(untilNextInterval(2 * last.costNanos()))) {
                last = listen(HEAVY_LOAD_WINDOW_MILLIS);
            }
        } catch (InterruptedException | RuntimeException e) {
            LOG.warn("The dashboard has stopped recording metrics, so its charts will be empty until a restart", e);
        }
    }

    /** Records samples until the load is heavy or the recorder is closed, and returns the last reading. */
    private Reading listen(long firstWindowMillis) throws InterruptedException {
        var registration = system.listen(latencies);
        try {
            var last = read();
            double rate = 0;
            long windowMillis = firstWindowMillis;
            while (rate < HEAVY_LOAD && pause(windowMillis)) {
                var next = read();
                rate = addSample(last, next);
                last = next;
                windowMillis = untilNextInterval(last.costNanos());
            }
            return last;
        } finally {
            registration.cancel();
        }
    }

    private double addSample(Reading start, Reading end) {
        double rate = Math.max(0, end.messages() - start.messages()) * 1e9 / Math.max(1, end.nanos() - start.nanos());
        long oldestMillis =
                Double.isNaN(end.oldestSeconds()) ? Sample.UNKNOWN : Math.round(end.oldestSeconds() * 1_000);
        // Skipped intervals get a sample too, or the cluster's total would dip in them.
        long intervals = Math.round((end.nanos() - start.nanos()) / 1e6 / INTERVAL_MILLIS);
        for (int i = 0; i < Math.clamp(intervals, 1, MAX_SKIPPED_INTERVALS + 1); i++) {
            long time = start.timeMillis() + i * INTERVAL_MILLIS;
            series.add(new Sample(time, rate, latencies.messages.drain(), latencies.asks.drain(), oldestMillis));
        }
        return rate;
    }

    /** Returns false if the recorder was closed. */
    private boolean pause(long millis) throws InterruptedException {
        return !closed.await(millis, TimeUnit.MILLISECONDS);
    }

    private static long untilNextInterval(long costNanos) {
        long skipped = TimeUnit.NANOSECONDS.toMillis(costNanos) * PAUSE_PER_READING / INTERVAL_MILLIS;
        return (Math.min(skipped, MAX_SKIPPED_INTERVALS) + 1) * INTERVAL_MILLIS
                - System.currentTimeMillis() % INTERVAL_MILLIS;
    }

    private Reading read() {
        long start = System.nanoTime();
        var figures = system.figures();
        long end = System.nanoTime();
        return new Reading(
                System.currentTimeMillis(),
                end,
                end - start,
                sum(figures, "casty.messages"),
                sum(figures, "casty.effects.pending.oldest"));
    }

    private static double sum(List<Figure> figures, String name) {
        return figures.stream()
                .filter(each -> each.measure().name().equals(name))
                .mapToDouble(Figure::value)
                .sum();
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
