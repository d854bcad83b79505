package dev.casty.runtime.durable.parts;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TombstoneTest {
    private final RecordedPart<Tombstone> journal = new RecordedPart<>(Tombstone::new);
    private final Tombstone tombstone = journal.part();
    private final Outbox outbox = new Outbox();
    private final DeliverySequence sequence = outbox.open(7, new byte[0], null);
    private final OutboxEntry pending = outbox.add(sequence, new StoredMessage("Charge", "", new byte[0]));

    @Test
    void anActorThatWasNeverDeletedStoresNone() {
        assertThat(journal.hasSnapshot()).isFalse();
    }

    @Test
    void aSnapshotKeepsTheDeletionAndItsOrphans() {
        tombstone.delete(true, outbox.sequences());

        var recovered = journal.fromSnapshot();

        assertThat(recovered.isDeleted()).isTrue();
        assertThat(recovered.isPermanent()).isTrue();
        assertThat(recovered.isOrphan(sequence)).isTrue();
        assertThat(recovered.isOrphan(outbox.open(8, new byte[0], null))).isFalse();
    }

    @Test
    void theNextIncarnationRemembersOrphansUntilTheyAreDone() {
        tombstone.delete(true, outbox.sequences());
        tombstone.beginIncarnation();
        tombstone.retainOrphans(outbox.sequences());

        var recovered = journal.fromSnapshot();
        assertThat(recovered.isDeleted()).isFalse();
        assertThat(recovered.isPermanent()).isFalse();
        assertThat(recovered.isOrphan(sequence)).isTrue();

        outbox.confirm(pending);
        tombstone.retainOrphans(outbox.sequences());
        assertThat(journal.hasSnapshot()).isFalse();
    }
}
