package dev.casty.tests.reports;

import static java.util.Objects.requireNonNullElseGet;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;

/** Waits for what happens in the background. Only a failing run uses up the limit. */
final class Patience {
    static final Duration LIMIT = Duration.ofSeconds(Long.getLong("casty.patience.seconds", 90));

    private static final Duration POLL_INTERVAL = Duration.ofMillis(40);

    private Patience() {}

    /** Repeats a check until it throws no violation of the given kind. Other violations end the wait at once. */
    static void until(Violation.Kind temporary, Runnable check) {
        var last = new AtomicReference<@Nullable Violation>();
        try {
            await().pollInSameThread()
                    .dontCatchUncaughtExceptions()
                    .pollDelay(Duration.ZERO)
                    .pollInterval(POLL_INTERVAL)
                    .atMost(LIMIT)
                    .until(() -> {
                        try {
                            check.run();
                            return true;
                        } catch (Violation e) {
                            last.set(e);
                            if (e.kind != temporary) {
                                throw e;
                            }
                            return false;
                        }
                    });
        } catch (ConditionTimeoutException e) {
            throw requireNonNullElseGet(last.get(), () -> new Violation(temporary, "the check took too long", e));
        }
    }
}
