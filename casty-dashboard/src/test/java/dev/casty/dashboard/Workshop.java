package dev.casty.dashboard;

import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.Provisions;
import dev.casty.journal.Journal;
import dev.casty.journal.MemoryJournal;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.actor.host.SystemConfig;
import dev.casty.runtime.system.LocalSystem;
import dev.casty.runtime.time.Clock;
import dev.casty.schedule.ScheduleStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.function.Predicate;

/** A system with a schedule that has run, a pool with two running and three queued jobs, and a subscriber. */
final class Workshop implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofMinutes(1);

    final ActorSystem system;
    private final Nightly nightly;
    private final CountDownLatch end = new CountDownLatch(1);

    Workshop(Path folder) throws IOException {
        var journal = new MemoryJournal();
        nightly = new Nightly(folder);
        try (var earlier = nightly.start(() -> startLastWeek(journal))) {
            awaitSchedule(earlier, _ -> true);
        }
        system = nightly.start(
                () -> ActorSystem.builder().journal(journal).askTimeout(TIMEOUT).build());
        awaitSchedule(system, each -> each.last().isPresent() && !each.running());
        for (int i = 0; i < 5; i++) {
            PrinterPool.of(system).send(new Printer.Print(end));
        }
        await().atMost(TIMEOUT)
                .until(() -> system.inspector().pools().getFirst().busy() == 2);
        system.actor("display", DisplayRef.spec()).ask(new Display.Connect());
    }

    /** Starts the schedule in the past, so that the next system has a missed time to run at once. */
    private static ActorSystem startLastWeek(Journal journal) {
        var real = Platform.production("earlier", 1);
        var platform =
                new Platform(new LastWeek(), real.scheduler(), real.dispatcher(), real.callbacks(), real.random());
        var config = new SystemConfig(
                "earlier",
                TIMEOUT,
                journal,
                List.of(),
                Provisions.none(),
                false,
                TIMEOUT,
                List.of(),
                OptionalLong.empty(),
                Map.of(),
                Map.of());
        var system = LocalSystem.start(config, platform, null);
        system.startSchedules(_ -> true);
        return system;
    }

    private static void awaitSchedule(ActorSystem system, Predicate<ScheduleStatus> condition) {
        await().atMost(TIMEOUT)
                .until(() -> system.inspector().schedules().stream().anyMatch(condition));
    }

    @Override
    public void close() throws IOException {
        end.countDown();
        system.close();
        nightly.close();
    }

    private static final class LastWeek implements Clock {
        @Override
        public long nanoTime() {
            return System.nanoTime();
        }

        @Override
        public long wallMillis() {
            return instant().toEpochMilli();
        }

        @Override
        public Instant instant() {
            return Instant.now().minus(Duration.ofDays(7));
        }
    }
}
