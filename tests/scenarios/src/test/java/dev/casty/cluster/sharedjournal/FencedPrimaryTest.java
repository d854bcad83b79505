package dev.casty.cluster.sharedjournal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.Cancellable;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.transport.Loop;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.JournalUnavailableException;
import dev.casty.journal.Receipt;
import dev.casty.runtime.actor.host.StateLostException;
import dev.casty.runtime.storage.commit.EntryContent;
import dev.casty.runtime.storage.readmodel.Attachments;
import dev.casty.testkit.SharedMemoryJournal;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The journal rejects the writes of a former owner, even if that owner hasn't noticed the change. */
class FencedPrimaryTest {
    private static final ShardedName CART = ShardedName.ofShared("cart");

    private final SharedMemoryJournal journal = new SharedMemoryJournal();
    private final List<String> outcomes = new ArrayList<>();

    /** Runs each task immediately. */
    private static final class DirectLoop implements Loop {
        @Override
        public void execute(Runnable task) {
            task.run();
        }

        @Override
        public Cancellable schedule(long delayNanos, Runnable task) {
            return () -> {};
        }

        @Override
        public boolean isCurrent() {
            return true;
        }

        @Override
        public long nanoTime() {
            return 0;
        }
    }

    private final class RecordingEffects implements FencedPrimary.Effects {
        @Override
        public void fenced(FencedPrimary owner) {
            owner.open();
        }

        @Override
        public void superseded(FencedPrimary owner, long newestEpoch) {
            outcomes.add("the journal has seen epoch " + newestEpoch);
        }

        @Override
        public void closed(FencedPrimary owner, String why) {
            outcomes.add("closed");
        }
    }

    private FencedPrimary begin(long epoch) {
        var states = new SharedStateStore(journal.openShared(), new DirectLoop(), _ -> {});
        var owner = new FencedPrimary(CART.shard(), epoch, states, new DirectLoop(), new RecordingEffects());
        owner.start();
        return owner;
    }

    private void append(FencedPrimary owner, long sequence) {
        owner.append(CART.key(), sequence, new Entry(Entry.Kind.SNAPSHOT, new byte[1]), new RecordingReceipt());
    }

    private final class RecordingReceipt implements Receipt {
        @Override
        public void safe() {
            outcomes.add("safe");
        }

        @Override
        public void failed(JournalException cause) {
            outcomes.add(cause instanceof StateLostException ? "lost" : "failed");
        }
    }

    @Test
    void anUnawareFormerOwnerCannotWrite() {
        var former = begin(1);
        append(former, 1);
        var next = begin(2);
        append(former, 2);

        assertThat(outcomes).containsExactly("safe", "closed", "lost");
        assertThat(next.isOpen()).isTrue();
        next.read(CART.key(), copy -> assertThat(copy.sequence()).isOne());
    }

    @Test
    void anOwnerWithAnOutdatedEpochIsNotified() {
        begin(5);

        assertThat(begin(3).isOpen()).isFalse();
        assertThat(outcomes).containsExactly("the journal has seen epoch 5");
    }

    /** The commit may still arrive, so the participant must not recover before a new epoch has fenced it off. */
    @Test
    void aTransactionWithAnUnknownOutcomeIsNotAcknowledgedAndEndsTheEpoch() {
        var content = new EntryContent.Sealed(new byte[1], null, Attachments.NONE);
        var commit = begin(1).stage(CART.key(), 1, Entry.Kind.SNAPSHOT, content, new RecordingReceipt());

        commit.receipt().failed(new JournalUnavailableException("no response", null));

        assertThat(outcomes).containsExactly("closed", "lost");
    }
}
