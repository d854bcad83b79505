package dev.casty.tests.telemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.casty.ActorFailedException;
import dev.casty.SystemEvent;
import dev.casty.telemetry.ActorInfo;
import dev.casty.telemetry.MessageInfo;
import dev.casty.telemetry.MessageListener;
import dev.casty.testkit.Simulation;
import dev.casty.tests.puppet.Puppet;
import dev.casty.tests.puppet.PuppetRef;
import dev.casty.tests.puppet.Script;
import dev.casty.tests.puppet.Simulations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the notifications that listeners receive, and that a failing listener can't affect actors. */
class ListenerTest {
    /** Records every notification. */
    private static class Notes implements MessageListener {
        private final List<String> all = new ArrayList<>();

        @Override
        public void actorStarted(ActorInfo actor) {
            all.add("started " + actor.path() + " " + actor.actorClass().getSimpleName());
        }

        @Override
        public void actorStopped(ActorInfo actor, boolean passivated) {
            all.add("stopped " + actor.path());
        }

        @Override
        public void event(SystemEvent event, Class<?> actor) {
            all.add(event.getClass().getSimpleName() + " " + actor.getSimpleName());
        }

        @Override
        public Object sent(MessageInfo message) {
            all.add("sent " + message.name());
            return null;
        }

        @Override
        public void ended(MessageInfo message, Object running, Throwable failure) {
            all.add(message.kind() + " waited " + message.waitingNanos() + " handled " + message.handlingNanos()
                    + (failure == null ? "" : " failed"));
        }

        @Override
        public void answered(MessageInfo ask, Object context, long nanos, Throwable failure) {
            all.add("answered after " + nanos
                    + (failure == null ? "" : " with " + failure.getClass().getSimpleName()));
        }
    }

    @Test
    void aMessageIsReportedWhenSentAndWhenHandled() {
        Simulation.run(1, sim -> {
            var notes = new Notes();
            sim.system().listen(notes);
            var puppet = sim.system().actor("puppet", PuppetRef.spec(new Script()));
            puppet.send(new Puppet.Act(
                    ctx -> ctx.system().actor(PuppetRef.spec(new Script())).ask(new Puppet.Act(_ -> {}))));
            sim.runUntilIdle();
            assertThat(notes.all)
                    .contains("started /puppet Puppet", "sent Puppet.Act", "ASK waited 0 handled 0", "answered after 0")
                    .endsWith("MESSAGE waited 0 handled 0");
        });
    }

    @Test
    void aFailureIsReportedWithItsMessageAndAsAnEvent() {
        Simulations.forEachSeed(sim -> {
            var notes = new Notes();
            sim.system().listen(notes);
            var puppet = sim.system().actor("puppet", PuppetRef.spec(new Script()));
            var thrown = catchThrowable(() -> puppet.ask(new Puppet.Act(ctx -> {
                throw new IllegalStateException("on purpose");
            })));
            sim.runUntilIdle();
            assertThat(thrown).isInstanceOf(ActorFailedException.class);
            assertThat(notes.all)
                    .contains(
                            "ASK waited 0 handled 0 failed",
                            "answered after 0 with ActorFailedException",
                            "ActorFailed Puppet",
                            "ActorRestarted Puppet");
        });
    }

    @Test
    void timersAndStopsAreReported() {
        Simulations.forEachSeed(sim -> {
            var notes = new Notes();
            sim.system().listen(notes);
            var puppet = sim.system().actor("puppet", PuppetRef.spec(new Script()));
            puppet.send(new Puppet.Act(ctx -> ctx.schedule(Duration.ofMillis(5), new Puppet.Note("later"))));
            sim.advance(Duration.ofMillis(10));
            sim.system().stop(puppet);
            sim.runUntilIdle();
            assertThat(notes.all).contains("TIMER waited 0 handled 0", "stopped /puppet");
        });
    }

    @Test
    void aThrowingListenerAffectsNeitherActorsNorOtherListeners() {
        Simulations.forEachSeed(sim -> {
            var script = new Script();
            var notes = new Notes();
            sim.system().listen(new Thrower());
            sim.system().listen(notes);
            var puppet = sim.system().actor("puppet", PuppetRef.spec(script));
            puppet.send(new Puppet.Note("sent"));
            puppet.ask(new Puppet.Note("asked"));
            assertThat(script.log()).endsWith("sent", "asked");
            assertThat(notes.all).contains("MESSAGE waited 0 handled 0", "answered after 0");
        });
    }

    /** Throws from its callbacks. */
    private static final class Thrower implements MessageListener {
        @Override
        public void actorStarted(ActorInfo actor) {
            throw new IllegalStateException("a listener, on purpose");
        }

        @Override
        public Object sent(MessageInfo message) {
            throw new IllegalStateException("a listener, on purpose");
        }

        @Override
        public Object begun(MessageInfo message, Object context) {
            throw new StackOverflowError("a listener, on purpose");
        }

        @Override
        public void ended(MessageInfo message, Object running, Throwable failure) {
            throw new IllegalStateException("a listener, on purpose");
        }

        @Override
        public void answered(MessageInfo ask, Object context, long nanos, Throwable failure) {
            throw new IllegalStateException("a listener, on purpose");
        }
    }

    @Test
    void aNewListenerSeesEveryMessageEvenForActorsThatAlreadyExist() {
        Simulation.run(1, sim -> {
            var puppet = sim.system().actor("puppet", PuppetRef.spec(new Script()));
            for (int listened = 0; listened < 5; listened++) {
                // Register a sampling listener first. The next listener must still see the messages that sampling
                // skips.
                var some = sim.system().listen(new Notes() {
                    @Override
                    public boolean sampled() {
                        return true;
                    }
                });
                for (int i = 0; i < 2_000; i++) {
                    puppet.send(new Puppet.Note("for some"));
                }
                var notes = new Notes();
                var listening = sim.system().listen(notes);
                for (int i = 0; i < 2_000; i++) {
                    puppet.send(new Puppet.Note("for all"));
                }
                some.cancel();
                listening.cancel();
                puppet.send(new Puppet.Note("for nobody"));
                sim.runUntilIdle();
                assertThat(notes.all).filteredOn("sent Puppet.Note"::equals).hasSize(2_000);
            }
        });
    }

    @Test
    void aRemovedListenerIsNoLongerNotified() {
        Simulations.forEachSeed(sim -> {
            var notes = new Notes();
            var listening = sim.system().listen(notes);
            var puppet = sim.system().actor("puppet", PuppetRef.spec(new Script()));
            puppet.ask(new Puppet.Note("heard"));
            listening.cancel();
            int heard = notes.all.size();
            puppet.ask(new Puppet.Note("unheard"));
            assertThat(notes.all).hasSize(heard);
        });
    }
}
