package dev.casty.tests.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorFailedException;
import dev.casty.AskTimeoutException;
import dev.casty.testkit.Simulation;
import dev.casty.tests.puppet.Puppet;
import dev.casty.tests.puppet.PuppetRef;
import dev.casty.tests.puppet.Script;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The expectations of probes and fakes, and their failure messages. */
class InboxTest {
    record Parcel(int number) {}

    @Test
    void messagesAreExpectedInOrder() {
        Simulation.run(1, sim -> {
            var probe = sim.probe(Parcel.class);
            var puppet = sim.actor("puppet", PuppetRef.spec(new Script()));
            puppet.send(new Puppet.Act(ctx -> {
                probe.send(new Parcel(1));
                probe.send(new Parcel(2));
                ctx.schedule(Duration.ofSeconds(3), new Puppet.Act(later -> probe.send(new Parcel(3))));
            }));
            probe.expect(new Parcel(1));
            assertThat(probe.expect(Parcel.class).number()).isEqualTo(2);
            assertThat(sim.now()).isZero();
            probe.expectNothing(Duration.ofSeconds(2));
            probe.expect(new Parcel(3));
            assertThat(sim.now()).isEqualTo(Duration.ofSeconds(3));
        });
    }

    @Test
    void aFailureShowsTheActualMessage() {
        Simulation.run(1, sim -> {
            var probe = sim.probe(Parcel.class);
            probe.send(new Parcel(1));
            probe.send(new Parcel(7));
            probe.expect(new Parcel(1));
            assertThatThrownBy(() -> probe.expect(new Parcel(2)))
                    .isInstanceOf(AssertionError.class)
                    .hasMessageContaining("/probe expected Parcel[number=2], but got Parcel[number=7]");
            assertThatThrownBy(() -> probe.expect(Parcel.class, Duration.ofSeconds(1)))
                    .hasMessageContaining("expected a Parcel, but got nothing within 1000 ms")
                    .hasMessageContaining("Messages so far:\n    Parcel[number=1]\n    Parcel[number=7]");
        });
    }

    @Test
    void aFakeCanReplyFailOrStaySilent() {
        Simulation.run(1, sim -> {
            var fake = sim.fake("puppet", PuppetRef.class)
                    .answer(Puppet.Ask.class, ask -> "yes")
                    .ignore(Puppet.Mute.class);
            // Looking up the actor by name returns the fake.
            PuppetRef puppet = sim.actor("puppet", PuppetRef.spec(new Script()));
            assertThat(puppet).isEqualTo(fake.ref());
            assertThat(puppet.ask(new Puppet.Ask(ctx -> {}))).isEqualTo("yes");
            assertThatThrownBy(() -> puppet.ask(new Puppet.Mute())).isInstanceOf(AskTimeoutException.class);

            fake.answer(Puppet.Ask.class, ask -> {
                throw new IllegalStateException("no");
            });
            for (int i = 0; i < 10; i++) {
                assertThatThrownBy(() -> puppet.ask(new Puppet.Ask(ctx -> {})))
                        .isInstanceOf(ActorFailedException.class)
                        .hasRootCauseMessage("no");
            }
            puppet.ask(new Puppet.Note("it still lives"));
            assertThat(fake.received(Puppet.Note.class)).containsExactly(new Puppet.Note("it still lives"));
        });
    }

    @Test
    void aFakeThatAnswersWithAnotherTypeFailsTheTest() {
        assertThatThrownBy(() -> Simulation.run(1, sim -> {
                    var fake = sim.fake("puppet", PuppetRef.class).answer(Puppet.Ask.class, ask -> 42);
                    fake.ref().askAsync(new Puppet.Ask(ctx -> {}));
                    sim.runUntilIdle();
                }))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("the fake of /puppet answers Ask with a Integer, but the reply type is String");
    }

    @Test
    void aSlowFakeAnswersInVirtualTime() {
        Simulation.run(1, sim -> {
            var fake = sim.fake("puppet", PuppetRef.class)
                    .answer(Puppet.Ask.class, ask -> "late")
                    .delay(Duration.ofSeconds(2), Duration.ofSeconds(3));
            assertThat(fake.ref().askAsync(new Puppet.Ask(ctx -> {})).join()).isEqualTo("late");
            assertThat(sim.now()).isBetween(Duration.ofSeconds(2), Duration.ofSeconds(3));
        });
    }
}
