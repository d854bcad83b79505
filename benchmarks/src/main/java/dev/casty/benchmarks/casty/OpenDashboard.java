package dev.casty.benchmarks.casty;

import dev.casty.ActorSystem;
import dev.casty.dashboard.DashboardPages;
import java.net.URI;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Does to a system what two people do who look at its dashboard: one at the first page, and one at the view of messages, which costs most. */
final class OpenDashboard {
    private static final List<URI> VIEWS = List.of(URI.create("/api/overview"), URI.create("/api/flow"));
    /** Twice as often as the page, so that the short time of a fork has its share of it. */
    private static final long EVERY_MILLIS = 1_000;

    private OpenDashboard() {}

    /** Until the JVM ends. */
    static void watch(ActorSystem system) {
        var pages = DashboardPages.of(system);
        var browser = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("browser").factory());
        var unused =
                browser.scheduleWithFixedDelay(() -> VIEWS.forEach(pages::get), 0, EVERY_MILLIS, TimeUnit.MILLISECONDS);
    }
}
