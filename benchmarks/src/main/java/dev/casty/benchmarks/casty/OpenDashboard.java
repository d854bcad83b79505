package dev.casty.benchmarks.casty;

import dev.casty.ActorSystem;
import dev.casty.dashboard.DashboardPages;
import java.net.URI;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Simulates two dashboard users: one on the overview, and one on the most expensive view, the message flow. */
final class OpenDashboard {
    private static final List<URI> VIEWS = List.of(URI.create("/api/overview"), URI.create("/api/flow"));
    /** Twice as often as the real page polls, so that even a short fork includes its share of requests. */
    private static final long POLL_MILLIS = 1_000;

    private OpenDashboard() {}

    /** Polls the system's dashboard until the JVM exits. */
    static void watch(ActorSystem system) {
        var pages = DashboardPages.of(system);
        var browser = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("browser").factory());
        var _ = browser.scheduleWithFixedDelay(() -> VIEWS.forEach(pages::get), 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
    }
}
