package dev.casty.cluster.replicated;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.NodeAddress;
import dev.casty.cluster.hosting.CoordinatedHosting;
import dev.casty.cluster.hosting.OwnerHints;
import dev.casty.cluster.replicated.journal.StateReplication;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.journal.Entry;
import dev.casty.journal.JournalException;
import dev.casty.journal.Receipt;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;

class QuorumReplicationTest {
    private static final String KEY = "quorum-3:/cart";
    private static final ShardedName NAME = ShardedName.parse(KEY);

    private final QuorumReplication replicas = new QuorumReplication(
            new CoordinatedHosting(new NodeAddress("node", 1), null, new OwnerHints(), null, () -> ""), null);

    @Test
    void aNodeWithoutFoundersRejectsChanges() {
        var refusals = new ArrayList<JournalException>();
        var entry = new Entry(Entry.Kind.CHANGE, new byte[1]);
        var receipt = new Receipt() {
            @Override
            public void safe() {
                throw new AssertionError();
            }

            @Override
            public void failed(JournalException cause) {
                refusals.add(cause);
            }
        };
        replicas.append(new StateReplication.StateChange(KEY, NAME, 1, entry, new Object(), null, receipt));

        assertThat(refusals)
                .singleElement()
                .satisfies(each -> assertThat(each).hasMessageContaining("nothing was written"));
    }
}
