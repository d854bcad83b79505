package dev.casty.tests.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.Supervision;
import dev.casty.SystemEvent;
import dev.casty.tests.patience.PatientSystem;
import dev.casty.tests.puppet.Puppet;
import dev.casty.tests.puppet.PuppetRef;
import dev.casty.tests.puppet.Recorder;
import dev.casty.tests.puppet.Script;
import dev.casty.tests.puppet.Simulations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** Tests how system events are delivered to subscribers. Each event's content is also tested with its feature. */
class EventsTest {
    @Test
    void aFailureEventIsFollowedByARestartEvent() {
        Simulations.forEachSeed(sim -> {
            var events = new Recorder(sim.system());
            var cause = new IllegalStateException("x");
            var failing = failing(cause);
            sim.system().actor("puppet", PuppetRef.spec(new Script())).send(failing);
            sim.runUntilIdle();
            assertThat(events.all())
                    .containsExactly(
                            new SystemEvent.ActorFailed("/puppet", cause, failing),
                            new SystemEvent.ActorRestarted("/puppet", cause, 1));
        });
    }

    @Test
    void aFailureEventIsFollowedByAGaveUpEvent() {
        Simulations.forEachSeed(sim -> {
            var events = new Recorder(sim.system());
            var cause = new IllegalStateException("x");
            var failing = failing(cause);
            var late = new Puppet.Note("late");
            var puppet =
                    sim.system().actor("puppet", PuppetRef.spec(new Script()).supervision(Supervision.stop()));
            puppet.send(failing);
            puppet.send(late);
            sim.runUntilIdle();
            assertThat(events.all())
                    .containsExactly(
                            new SystemEvent.ActorFailed("/puppet", cause, failing),
                            new SystemEvent.ActorGaveUp("/puppet", cause, "its strategy is STOP"),
                            new SystemEvent.DeadLetter("/puppet", late, "the actor has stopped"));
        });
    }

    @Test
    void anUnhandledMessageIsPublished() {
        Simulations.forEachSeed(sim -> {
            var events = new Recorder(sim.system());
            var puppet = sim.system().actor("puppet", PuppetRef.spec(new Script()));
            puppet.send(new Puppet.Act(ctx -> ctx.become(new Puppet.Loud(new Script()))));
            var message = new Puppet.Mute();
            puppet.send(message);
            sim.runUntilIdle();
            assertThat(events.all()).containsExactly(new SystemEvent.Unhandled("/puppet", message));
        });
    }

    @Test
    void aSubscriberOnlySeesEventsOfItsType() {
        Simulations.forEachSeed(sim -> {
            var failures = new ArrayList<SystemEvent.ActorFailed>();
            sim.system().events().subscribe(SystemEvent.ActorFailed.class, failures::add);
            sim.system().actor("puppet", PuppetRef.spec(new Script())).send(failing(new IllegalStateException("x")));
            sim.runUntilIdle();
            assertThat(failures).hasSize(1);
        });
    }

    @Test
    void aCancelledSubscriberSeesNothingMore() {
        Simulations.forEachSeed(sim -> {
            var seen = new ArrayList<SystemEvent>();
            var subscription = sim.system().events().subscribe(SystemEvent.class, seen::add);
            subscription.cancel();
            subscription.cancel();
            sim.system().actor("puppet", PuppetRef.spec(new Script())).send(failing(new IllegalStateException("x")));
            sim.runUntilIdle();
            assertThat(seen).isEmpty();
        });
    }

    @Test
    void eventsAreDeliveredInOrderAndOneAtATime() {
        try (var system = PatientSystem.create()) {
            var numbers = new CopyOnWriteArrayList<Integer>();
            var busy = new AtomicReference<Thread>();
            var overlaps = new CopyOnWriteArrayList<Thread>();
            system.events().subscribe(SystemEvent.DeadLetter.class, letter -> {
                if (busy.getAndSet(Thread.currentThread()) != null) {
                    overlaps.add(Thread.currentThread());
                }
                numbers.add(Integer.valueOf(((Puppet.Note) letter.message()).text()));
                busy.set(null);
            });
            var puppet = system.actor("puppet", PuppetRef.spec(new Script()));
            system.stop(puppet);
            for (int i = 0; i < 2_000; i++) {
                puppet.send(new Puppet.Note("" + i));
            }
            Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> numbers.size() == 2_000);
            assertThat(numbers).isSorted();
            assertThat(overlaps).isEmpty();
        }
    }

    @Test
    void aSubscriberThatThrowsStillSeesTheNextEvent() {
        for (var thrown : new Throwable[] {new IllegalStateException("on purpose"), new AssertionError("on purpose")}) {
            Simulations.forEachSeed(sim -> {
                var seen = new ArrayList<SystemEvent>();
                var others = new Recorder(sim.system());
                sim.system().events().subscribe(SystemEvent.DeadLetter.class, letter -> {
                    seen.add(letter);
                    EventsTest.<RuntimeException>sneaky(thrown);
                });
                var puppet = sim.system().actor("puppet", PuppetRef.spec(new Script()));
                sim.system().stop(puppet);
                for (int i = 0; i < 3; i++) {
                    sim.runUntilIdle();
                    puppet.send(new Puppet.Note("" + i));
                }
                sim.runUntilIdle();
                assertThat(seen).hasSize(3);
                assertThat(others.all()).hasSize(3);
            });
        }
    }

    @Test
    void aBlockingSubscriberDelaysNeitherActorsNorOtherSubscribers() throws InterruptedException {
        try (var system = PatientSystem.create()) {
            var go = new CountDownLatch(1);
            var called = new CountDownLatch(1);
            system.events().subscribe(SystemEvent.class, event -> {
                called.countDown();
                try {
                    go.await();
                } catch (InterruptedException _) {
                    Thread.currentThread().interrupt();
                }
            });
            var others = new Recorder(system);
            var puppet = system.actor("puppet", PuppetRef.spec(new Script()));
            for (int i = 0; i < 3; i++) {
                puppet.send(failing(new IllegalStateException("x")));
            }
            puppet.ask(new Puppet.Note("n"));
            assertThat(called.await(1, TimeUnit.MINUTES)).isTrue();
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> others.all().size() >= 6);
            go.countDown();
        }
    }

    @Test
    void aSubscriberCanAskTheActorThatCausedTheEvent() {
        try (var system = PatientSystem.create()) {
            var puppet = system.actor("puppet", PuppetRef.spec(new Script()));
            var asked = new CompletableFuture<String>();
            system.events().subscribe(SystemEvent.ActorRestarted.class, event -> {
                puppet.ask(new Puppet.Note("from a subscriber"));
                asked.complete(event.path());
            });
            puppet.send(failing(new IllegalStateException("x")));
            assertThat(asked).succeedsWithin(Duration.ofMinutes(1));
        }
    }

    @Test
    void aSubscriptionRequiresATypeAndASubscriber() {
        try (var system = PatientSystem.create()) {
            assertThatThrownBy(() -> system.events().subscribe(null, event -> {}))
                    .isInstanceOf(NullPointerException.class)
                    .hasMessageContaining("type");
            assertThatThrownBy(() -> system.events().subscribe(SystemEvent.class, null))
                    .isInstanceOf(NullPointerException.class)
                    .hasMessageContaining("subscriber");
        }
    }

    @Test
    void everyEventTypeHasAPath() {
        var kinds = List.of(SystemEvent.class.getPermittedSubclasses());
        assertThat(kinds)
                .allMatch(kind -> kind.getRecordComponents()[0].getName().equals("path"));
    }

    @SuppressWarnings("unchecked")
    private static <E extends Throwable> void sneaky(Throwable thrown) throws E {
        throw (E) thrown;
    }

    private static Puppet.Act failing(Throwable cause) {
        return new Puppet.Act(ctx -> {
            throw cause;
        });
    }
}
