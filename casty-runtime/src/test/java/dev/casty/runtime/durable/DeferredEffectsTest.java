package dev.casty.runtime.durable;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.manual.ManualDispatcher;
import dev.casty.runtime.storage.readmodel.Attachments;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks when deferred effects are released, using a journal whose receipts the test sends. */
class DeferredEffectsTest {
    private static final byte[] CHANGE = {1};

    private final List<String> world = new ArrayList<>();
    private final SlowJournal journal = new SlowJournal();
    private final JournalAppender appends =
            new JournalAppender(new StubActor(), "/cart", journal, new ManualDispatcher(), null);
    private final DeferredEffects effects = new DeferredEffects(appends);

    @Test
    void aHandlersEffectsWaitForItsChange() {
        handle("order", true);

        effects.settle();
        assertThat(world).isEmpty();

        journal.receipts.getFirst().safe();
        effects.settle();
        assertThat(world).containsExactly("order");
    }

    @Test
    void aHandlerThatChangedNothingWaitsForTheChangeBeforeIt() {
        handle("order", true);
        handle("read", false);
        assertThat(world).isEmpty();

        journal.receipts.getFirst().safe();
        effects.settle();
        assertThat(world).containsExactly("order", "read");
    }

    @Test
    void aFailedHandlersEffectsAreRejected() {
        effects.begin();
        effects.hold(new LoggingEffect("order"));
        effects.discard(new IllegalStateException("no such article"));
        effects.endFailed();

        assertThat(world).containsExactly("order refused: " + EffectQueue.HANDLER_FAILED);
    }

    @Test
    void effectsThatDependOnAFailedWriteAreRejected() {
        handle("order", true);

        var full = new JournalException("the disk is full", null);
        journal.receipts.getFirst().failed(full);

        assertThat(effects.settle()).isSameAs(full);
        assertThat(world).containsExactly("order refused: " + EffectQueue.WRITE_FAILED);
    }

    @Test
    void anEffectFromAnotherThreadBelongsToTheRunningHandler() {
        effects.begin();
        effects.whenDurable(new LoggingEffect("reply"));
        appends.append(Entry.Kind.CHANGE, CHANGE, null, Attachments.NONE, List.of());
        effects.end(true);
        effects.settle();
        assertThat(world).isEmpty();

        journal.receipts.getFirst().safe();
        effects.settle();
        assertThat(world).containsExactly("reply");
    }

    @Test
    void simpleEffectsAreReleasedWithTheReceiptRepliesFirst() {
        handleSimply(new Simple("delivery", false), new Simple("reply", true));
        assertThat(world).isEmpty();

        journal.receipts.getFirst().safe();
        assertThat(world).containsExactly("reply", "delivery");
    }

    @Test
    void laterEffectsDoNotOvertakeSimpleOnes() {
        handleSimply(new Simple("delivery", false) {
            @Override
            public void release() {
                effects.settle(); // the actor may do this concurrently
                super.release();
            }
        });
        handle("read", false);

        journal.receipts.getFirst().safe();
        effects.settle();
        assertThat(world).containsExactly("delivery", "read");
    }

    private void handleSimply(DeferredEffect... simple) {
        effects.begin();
        List.of(simple).forEach(effects::hold);
        appends.append(Entry.Kind.CHANGE, CHANGE, null, Attachments.NONE, effects.takeSimple());
        effects.end(true);
    }

    private void handle(String effect, boolean changes) {
        effects.begin();
        effects.hold(new LoggingEffect(effect));
        if (changes) {
            appends.append(Entry.Kind.CHANGE, CHANGE, null, Attachments.NONE, List.of());
        }
        effects.end(true);
    }

    /** An effect that any thread may release. */
    private class Simple extends LoggingEffect {
        private final boolean isReply;

        Simple(String name, boolean isReply) {
            super(name);
            this.isReply = isReply;
        }

        @Override
        public boolean isReply() {
            return isReply;
        }

        @Override
        public boolean mayReleaseOnAnyThread() {
            return true;
        }
    }

    private class LoggingEffect implements DeferredEffect {
        private final String name;

        LoggingEffect(String name) {
            this.name = name;
        }

        @Override
        public void release() {
            world.add(name);
        }

        @Override
        public void refuse(String reason, Throwable cause) {
            world.add(name + " refused: " + reason);
        }
    }
}
