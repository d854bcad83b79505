package dev.casty.tests.transactions;

import dev.casty.ActorSystem;
import dev.casty.Cancellable;
import dev.casty.Provisions;
import dev.casty.journal.Journal;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.actor.host.SystemConfig;
import dev.casty.runtime.system.LocalSystem;
import dev.casty.runtime.time.Scheduler;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Postpones timers of a second or more until a test is over. An actor waits for its queued commits before it does any housekeeping, so
 * such a timer would block it behind a {@link GatedJournal}.
 */
record PatientScheduler(Scheduler real) implements Scheduler {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    static ActorSystem startSystem(Journal journal) {
        var config = new SystemConfig(
                "patient",
                PATIENCE,
                journal,
                List.of(),
                Provisions.none(),
                false,
                SystemConfig.DEFAULT_SHUTDOWN_TIMEOUT,
                List.of(),
                OptionalLong.empty(),
                Map.of(),
                Map.of());
        var real = Platform.production(config.name(), SystemConfig.defaultWorkers());
        var scheduler = new PatientScheduler(real.scheduler());
        return LocalSystem.start(
                config,
                new Platform(real.clock(), scheduler, real.dispatcher(), real.callbacks(), real.random()),
                null);
    }

    @Override
    public Cancellable schedule(long delayNanos, Runnable task) {
        boolean isShort = delayNanos < TimeUnit.SECONDS.toNanos(1);
        return real.schedule(isShort ? delayNanos : Math.max(delayNanos, PATIENCE.toNanos()), task);
    }

    @Override
    public void shutdown() {
        real.shutdown();
    }
}
