package dev.casty.tests.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorStoppedException;
import dev.casty.ActorSystem;
import dev.casty.Supervision;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.depth.CapturedLog;
import dev.casty.depth.Slow;
import dev.casty.inspect.ActorReport;
import dev.casty.inspect.ActorState;
import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.EffectReport;
import dev.casty.inspect.PendingWork;
import dev.casty.journal.MemoryJournal;
import dev.casty.micrometer.CastyMetrics;
import dev.casty.telemetry.ClassTags;
import dev.casty.telemetry.StuckEffect;
import dev.casty.testkit.Simulation;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Exceptions, logs, meters and the inspector name an operation after its method, and hide its sensitive arguments. */
@Slow
class OperationNamesTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String SECRET = "open sesame";

    @AutoClose
    private final CapturedLog log = new CapturedLog();

    @AutoClose
    private final ActorSystem system = ActorSystem.builder()
            .journal(new MemoryJournal())
            .askTimeout(TIMEOUT)
            .build();

    private final LockerRef locker = system.actor("locker", LockerRef.spec());

    @Actor(methods = true)
    @Prefix("Door")
    static final class Door {
        @On
        void waitFor(CountDownLatch open) throws InterruptedException {
            open.await();
        }
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(TIMEOUT).pollDelay(Duration.ZERO).ignoreExceptions().untilAsserted(assertion);
    }

    private void assertLogged(String text) {
        eventually(() -> assertThat(log.messages()).anyMatch(each -> each.contains(text)));
        assertThat(String.join("\n", log.messages())).doesNotContain(SECRET, "LockerOp", "Locker.Jam");
    }

    private List<EffectReport> effects(String message) {
        var filter = EffectFilter.all().withMessage(message);
        return system.inspector().operations().effects(filter, "", 10).join().effects();
    }

    @Test
    void aFailureNamesTheOperationToTheCallerTheLogAndTheInspector() {
        var slowRestart = Supervision.restart().backoff(Duration.ofHours(1), Duration.ofHours(1), 1);
        var jammed = system.actor("jammed", LockerRef.spec().supervision(slowRestart));

        assertThatThrownBy(() -> jammed.jam(SECRET))
                .hasMessageContaining("/jammed failed while handling Locker.jam")
                .hasMessageNotContaining(SECRET);

        assertLogged("Locker.jam");
        eventually(() -> assertThat(system.inspector().actor("/jammed").join().map(ActorReport::failure))
                .hasValueSatisfying(failure -> assertThat(failure.message()).isEqualTo("Locker.jam")));
    }

    @Test
    void aDeadlockNamesTheOperation() {
        var other = system.actor("other", LockerRef.spec());

        assertThatThrownBy(() -> locker.countThrough(List.of(other, locker)))
                .rootCause()
                .hasMessageContainingAll("/locker", "/other", "Locker.countThrough");
    }

    @Test
    void aSlowHandlerIsLoggedWithItsOperation() {
        var open = new CountDownLatch(1);
        try {
            system.actor(DoorRef.spec()).send().waitFor(open);

            assertLogged("has been busy with " + Door.class.getCanonicalName() + ".waitFor since");
        } finally {
            open.countDown();
        }
    }

    @Test
    void aDeadLetterNamesTheOperation() {
        system.stop(locker);
        eventually(() -> assertThatThrownBy(locker::count).isInstanceOf(ActorStoppedException.class));

        locker.send().expire(SECRET);

        assertLogged("Locker.expire");
    }

    @Test
    void aRefListsTheRecordsOfItsOperationsAsCodeNamesThem() {
        assertThatThrownBy(() -> locker.as(String.class))
                .hasMessageContaining("dev.casty.tests.telemetry.LockerOp.Count")
                .hasMessageNotContaining("$");
    }

    @Test
    void theInspectorNamesTimersRemindersChangesAndRequests() {
        locker.once("parcel-1").put(SECRET);

        eventually(() -> {
            var report = system.inspector().actor("/locker").join().orElseThrow();
            assertThat(report.timers()).extracting(ActorReport.Timer::message).containsOnly("Locker.expire");
            assertThat(report.toString()).doesNotContain(SECRET);
        });
        var history = system.inspector().history("/locker").join().orElseThrow();
        var state = system.inspector().operations().state("/locker").join().orElseThrow();
        assertThat(history.pending().reminders())
                .extracting(PendingWork.Reminder::message)
                .containsExactly("Locker.expire");
        assertThat(state.history()).extracting(ActorState.Change::message).endsWith("Locker.put");
        assertThat(state.requests())
                .extracting(ActorState.HandledRequest::message)
                .containsExactly("Locker.put");
        assertThat(history + " " + state).doesNotContain(SECRET);
    }

    @Test
    void aFailingDeliveryIsFoundByTheNameOfItsOperation() {
        locker.forward(system.actor("next", LockerRef.spec()), SECRET);

        eventually(() -> assertThat(effects("Locker.jam"))
                .singleElement()
                .satisfies(effect -> assertThat(effect.lastError()).contains("jammed")));
        var pending = system.inspector().history("/locker").join().orElseThrow().pending();
        assertThat(pending.toString() + effects("Locker.jam"))
                .contains("receiver=/next, message=Locker.jam")
                .doesNotContain(SECRET, "Locker.Jam");
        assertLogged("Locker.jam");
    }

    @Test
    void aStuckDeliveryNamesTheOperation() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            sim.actor("first", LockerRef.spec()).forward(sim.actor("second", LockerRef.spec()), SECRET);

            sim.advance(Duration.ofMinutes(10));

            assertThat(sim.system().inspector().stuckEffects())
                    .extracting(StuckEffect::message)
                    .containsExactly("Locker.jam");
        });
    }

    @Test
    void everyMeterOfAnOperationHasItsNameAsTheTag() {
        var registry = new SimpleMeterRegistry();
        try (var metrics = new CastyMetrics(system)) {
            metrics.bindTo(registry);

            assertThatThrownBy(() -> locker.once("parcel-1").jam(SECRET)).hasMessageContaining("jammed");

            eventually(() -> {
                registry.forEachMeter(meter -> meter.measure().forEach(each -> each.getValue()));
                assertThat(registry.getMeters())
                        .filteredOn(each -> "Locker.jam".equals(each.getId().getTag("message")))
                        .extracting(each -> each.getId().getName())
                        .contains("casty.messages", "casty.message.handling", "casty.actor.failures");
            });
            assertThat(registry.getMeters())
                    .extracting(each -> each.getId().getTag("message"))
                    .containsOnly(null, "Locker.jam");
        }
    }

    @Test
    void theOperationsOfActorsWithTheSameNameAreTaggedWithTheirPackages() {
        var tags = new ClassTags();
        assertThat(tags.of(LockerOp.Count.class, "Locker.count")).isEqualTo("Locker.count");

        tags.add(dev.casty.tests.telemetry.other.LockerOp.Count.class);

        assertThat(tags.of(LockerOp.Count.class, "Locker.count")).isEqualTo("dev.casty.tests.telemetry.Locker.count");
    }

    @Test
    void flightRecorderEventsNameTheOperation(@TempDir Path directory) {
        var file = directory.resolve("recording.jfr");
        try (var recording = new Recording()) {
            recording.enable("dev.casty.Handler").withThreshold(Duration.ZERO);
            recording.enable("dev.casty.Ask").withThreshold(Duration.ZERO);
            recording.start();

            eventually(() -> {
                locker.count();
                recording.dump(file);
                assertThat(RecordingFile.readAllEvents(file))
                        .filteredOn(each -> each.hasField("message"))
                        .extracting(each -> each.getEventType().getName() + " " + each.getString("message"))
                        .contains("dev.casty.Handler Locker.count", "dev.casty.Ask Locker.count");
            });
        }
    }
}
