package dev.casty.tests.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorFailedException;
import dev.casty.testkit.alone.Alone;
import dev.casty.testkit.alone.Effect;
import dev.casty.tests.puppet.Puppet;
import dev.casty.tests.puppet.PuppetContext;
import dev.casty.tests.puppet.PuppetRef;
import dev.casty.tests.puppet.Script;
import dev.casty.tests.puppet.StoredPuppet;
import dev.casty.tests.puppet.StoredPuppetContext;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A context without a system records its effects in order. */
class AloneTest {
    private static final Puppet.Note NOTE = new Puppet.Note("hello");

    private final Alone<PuppetContext> alone = Alone.with(PuppetContext.class);
    private final PuppetContext ctx = alone.context();

    @Test
    void sendsAndAsksAreRecorded() {
        var other = alone.ref("other", PuppetRef.class);
        alone.answer(Puppet.Ask.class, ask -> "yes");
        var question = new Puppet.Ask(_ -> {});

        ctx.self().send(NOTE);
        other.send(NOTE);
        assertThat(other.ask(question)).isEqualTo("yes");
        ctx.pipeToSelf(
                CompletableFuture.completedFuture("done"),
                (self, text) -> self.send(new Puppet.Note(text)),
                (self, failure) -> {});
        ctx.actor("child", PuppetRef.spec(new Script())).send(NOTE);

        assertThat(alone.effects())
                .containsExactly(
                        new Effect.Sent("/self", NOTE),
                        new Effect.Sent("/other", NOTE),
                        new Effect.Asked("/other", question),
                        new Effect.Sent("/self", new Puppet.Note("done")),
                        new Effect.Spawned("/self/child"),
                        new Effect.Sent("/self/child", NOTE));
    }

    @Test
    void aCanceledTimerLeavesNoEffect() {
        ctx.schedule(Duration.ofMinutes(1), NOTE);
        ctx.tick(Duration.ofMinutes(2), NOTE).cancel();
        ctx.reply("later");
        ctx.stop();

        assertThat(alone.effects())
                .containsExactly(
                        new Effect.Scheduled(Duration.ofMinutes(1), NOTE),
                        new Effect.Replied("later"),
                        new Effect.Called("stop"));
    }

    @Test
    void aReminderIsCanceledOnlyOnce() {
        var durable = Alone.with(StoredPuppetContext.class).context();
        durable.remind("due", Duration.ofMinutes(1), new StoredPuppet.Hold(1));

        assertThat(durable.cancelReminder("due")).isTrue();
        assertThat(durable.cancelReminder("due")).isFalse();
    }

    @Test
    void anAskWithoutAStubbedReplyExplainsHowToAddOne() {
        var other = alone.ref("other", PuppetRef.class);
        assertThatThrownBy(() -> other.ask(NOTE)).hasMessageContaining("answer(Note.class, ...)");

        alone.answer(Puppet.Note.class, note -> {
            throw new IllegalStateException("no");
        });
        assertThatThrownBy(() -> other.ask(NOTE))
                .isInstanceOf(ActorFailedException.class)
                .hasRootCauseMessage("no");
    }

    @Test
    void theTestAdvancesTheClock() {
        var before = ctx.clock().instant();
        alone.advance(Duration.ofDays(1));
        assertThat(Duration.between(before, ctx.clock().instant())).isEqualTo(Duration.ofDays(1));
    }
}
