package dev.casty.cluster.replicated.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.hosting.ResidentActors;
import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.simulated.SimulatedLoop;
import dev.casty.cluster.simulated.VirtualScheduler;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.Receipt;
import dev.casty.journal.Stored;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ReplicatedJournalTest {
    private static final String KEY = "quorum-3:/cart";
    private static final byte[] CHANGE = {1, 2, 3};

    private final FakeStrategy strategy = new FakeStrategy();
    private final List<String> receipts = new ArrayList<>();
    private boolean closing;
    private final ReplicatedJournal journal = new ReplicatedJournal(
            name -> strategy,
            new FixedSpec(new EncodedSpec("Cart", new byte[0], true)),
            new SimulatedLoop(new VirtualScheduler()),
            true,
            () -> closing);

    private record FixedSpec(EncodedSpec spec) implements ResidentActors {

        @Override
        public void retire(String key) {}

        @Override
        public EncodedSpec specOf(String key) {
            return spec;
        }

        @Override
        public EncodedSpec specOf(String key, Entry.Kind kind, byte[] payload) {
            return spec;
        }
    }

    /** A strategy whose ownership token the test can replace. */
    private static final class FakeStrategy implements StateReplication {
        private Object ownership = new Object();
        private final List<Entry> entries = new ArrayList<>();

        @Override
        public Object ownership(String key, Shard shard) {
            return ownership;
        }

        @Override
        public OptionalLong epoch(Shard shard) {
            return OptionalLong.of(5);
        }

        @Override
        public void read(String key, ShardedName name, Consumer<Object> onOwned, Consumer<@Nullable Stored> reader) {
            onOwned.accept(ownership);
            reader.accept(new Stored(entries.size(), entries));
        }

        @Override
        public CompletableFuture<List<Entry>> peek(ShardedName name) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void append(StateChange change) {
            if (change.ownership() == ownership) {
                entries.add(change.entry());
                change.receipt().safe();
            } else {
                change.receipt().failed(superseded(change.key()));
            }
        }

        @Override
        public JournalException superseded(String key) {
            return new JournalException("superseded");
        }
    }

    private void append(byte[] payload) {
        journal.append(KEY, 1, Entry.Kind.SNAPSHOT, payload, new Receipt() {
            @Override
            public void safe() {
                receipts.add("safe");
            }

            @Override
            public void failed(JournalException cause) {
                receipts.add(String.valueOf(cause.getMessage()));
            }
        });
    }

    @Test
    void anAppendedEntryCanBeReadBack() {
        journal.read(KEY);
        append(CHANGE);

        assertThat(receipts).containsExactly("safe");
        assertThat(journal.read(KEY).entries())
                .singleElement()
                .satisfies(each -> assertThat(each.payload()).isEqualTo(CHANGE));
        assertThat(journal.lost(KEY)).isNull();
        assertThat(journal.fencingToken(KEY)).isEqualTo(5);
    }

    @Test
    void aStateReadUnderAnEarlierOwnershipIsLostAndCannotBeChanged() {
        journal.read(KEY);
        strategy.ownership = new Object();
        append(CHANGE);

        assertThat(receipts).containsExactly("superseded");
        assertThat(journal.lost(KEY)).hasMessageContaining("no longer owns its shard");
    }

    @Test
    void anAppendFailsIfTheNodeIsClosing() {
        journal.read(KEY);
        closing = true;
        append(CHANGE);

        assertThat(receipts).singleElement().asString().contains("its node is closing");
        assertThat(strategy.entries).isEmpty();
    }
}
