package dev.casty.dashboard.view;

import static dev.casty.dashboard.web.Json.object;

import dev.casty.ActorSystem;
import dev.casty.telemetry.MessageInfo;
import dev.casty.telemetry.MessageListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * Samples the message rates between actor classes for the dashboard's flow graph. Listening slows down every message,
 * so it runs only while the graph is being viewed, and pauses for two seconds between samples under heavy traffic.
 */
final class MessageFlow implements AutoCloseable {
    /** The maximum duration of a sampling window. */
    private static final long WINDOW_MILLIS = 2_000;
    /** A window ends early after this many messages. */
    private static final long MAX_WINDOW_MESSAGES = 20_000;

    private static final long POLL_MILLIS = 20;

    private static final long PAUSE_MILLIS = 2_000;
    /** Rates are averaged over this period, so that messages sent every few seconds remain visible. */
    private static final long AVERAGING_NANOS = Duration.ofSeconds(5).toNanos();

    private static final int MAX_WINDOWS = 10;
    /** Sampling stops after this long without a request. An open page polls every few seconds. */
    private static final long IDLE_TIMEOUT_NANOS = Duration.ofSeconds(20).toNanos();
    /** Bounds memory if message names are generated dynamically. */
    private static final int MAX_EDGES = 1_000;

    private static final String OUTSIDE = "";

    private final ActorSystem system;
    private final AtomicBoolean running = new AtomicBoolean();
    private volatile long lastRequestNanos;
    /** Newest first. */
    private volatile List<Window> recentWindows = List.of();

    private volatile boolean closed;

    MessageFlow(ActorSystem system) {
        this.system = system;
    }

    /** An edge of the graph. It holds classes rather than names, because it is looked up for every message. */
    private record Edge(@Nullable Class<?> from, Class<?> to, String message) {
        String sender() {
            return from == null ? OUTSIDE : nameOf(from);
        }

        String receiver() {
            return nameOf(to);
        }

        private static String nameOf(Class<?> type) {
            return type == Object.class ? "on another node" : ClassNames.of(type);
        }
    }

    /** Counts the messages sent during one sampling window. */
    private static final class Window implements MessageListener {
        private final Map<Edge, LongAdder> counts = new ConcurrentHashMap<>();
        private final LongAdder total = new LongAdder();
        private final long startNanos = System.nanoTime();
        private volatile long nanos;

        @Override
        public @Nullable Object sent(MessageInfo message) {
            total.increment();
            var sender = message.sender();
            var edge = new Edge(
                    sender == null ? null : sender.actorClass(),
                    message.receiver().actorClass(),
                    message.name());
            var count = counts.get(edge);
            if (count == null && counts.size() < MAX_EDGES) {
                count = counts.computeIfAbsent(edge, _ -> new LongAdder());
            }
            if (count != null) {
                count.increment();
            }
            return null;
        }
    }

    /** Returns the recent message rates. The first call starts sampling and returns no edges. */
    Object snapshot() {
        lastRequestNanos = System.nanoTime();
        if (!closed && running.compareAndSet(false, true)) {
            Thread.ofVirtual().name("casty-dashboard-flow").start(this::listen);
        }
        var windows = recentWindows;
        double seconds = windows.stream().mapToLong(each -> each.nanos).sum() / 1e9;
        var counts = new HashMap<Edge, Long>();
        windows.forEach(window -> window.counts.forEach((edge, count) -> counts.merge(edge, count.sum(), Long::sum)));
        return object(
                "listening",
                windows.isEmpty(),
                "edges",
                counts.entrySet().stream()
                        .sorted(Map.Entry.<Edge, Long>comparingByValue().reversed())
                        .map(each -> object(
                                "from", each.getKey().sender(),
                                "to", each.getKey().receiver(),
                                "message", each.getKey().message(),
                                "rate", each.getValue() / seconds))
                        .toList());
    }

    private void listen() {
        try {
            while (!closed && System.nanoTime() - lastRequestNanos < IDLE_TIMEOUT_NANOS) {
                var window = new Window();
                var registration = system.listen(window);
                for (long waited = 0;
                        waited < WINDOW_MILLIS && window.total.sum() < MAX_WINDOW_MESSAGES;
                        waited += POLL_MILLIS) {
                    Thread.sleep(POLL_MILLIS);
                }
                registration.cancel();
                window.nanos = System.nanoTime() - window.startNanos;
                recentWindows = prepend(window);
                if (window.total.sum() >= MAX_WINDOW_MESSAGES) {
                    Thread.sleep(PAUSE_MILLIS);
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            recentWindows = List.of();
            running.set(false);
        }
    }

    private List<Window> prepend(Window newest) {
        var shown = new ArrayList<>(List.of(newest));
        long nanos = newest.nanos;
        for (var each : recentWindows) {
            if (nanos < AVERAGING_NANOS && shown.size() < MAX_WINDOWS) {
                shown.add(each);
                nanos += each.nanos;
            }
        }
        return List.copyOf(shown);
    }

    @Override
    public void close() {
        closed = true;
    }
}
