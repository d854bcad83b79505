package dev.casty.runtime.durable.parts;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.journal.WakeTime;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeduplicationTableTest {
    private static final long NOW = 1_000_000;
    private static final long RETENTION = ofMinutes(10).toMillis();

    private final RecordedPart<DeduplicationTable> journal = new RecordedPart<>(DeduplicationTable::new);
    private final DeduplicationTable table = journal.part();

    @Test
    void eachSequenceHasItsOwnMark() {
        table.mark(7, 1);
        journal.commit();
        table.mark(8, 5);
        table.mark(7, 2);
        journal.commit();

        assertThat(journal.allForms())
                .allSatisfy(each -> assertThat(List.of(each.last(7), each.last(8), each.last(9)))
                        .containsExactly(2L, 5L, 0L));
    }

    @Test
    void aFailedHandlersMarksAreRolledBack() {
        table.mark(7, 1);
        journal.commit();
        table.mark(7, 2);
        table.mark(8, 1);

        table.rollBack();

        assertThat(table.last(7)).isEqualTo(1);
        assertThat(table.last(8)).isZero();
        assertThat(table.nextExpiryMillis()).isEqualTo(WakeTime.NEVER);
        assertThat(journal.hasChange()).isFalse();
    }

    @Test
    void aClosedMarkExpiresAfterTenMinutesAndAnOpenOneNever() {
        table.mark(7, 3);
        table.mark(8, 4);
        table.close(7, true, NOW);
        journal.commit();

        assertThat(table.removeExpired(NOW + RETENTION - 1)).isFalse();
        assertThat(table.removeExpired(NOW + RETENTION)).isTrue();
        journal.commit();

        assertThat(journal.allForms()).allSatisfy(each -> {
            assertThat(each.last(7)).isZero();
            assertThat(each.last(8)).isEqualTo(4);
            assertThat(each.emptyAtMillis()).isEqualTo(WakeTime.NEVER);
        });
    }

    @Test
    void marksExpireInTheOrderOfClosingAfterRecovery() {
        table.mark(7, 1);
        table.mark(8, 1);
        table.close(8, true, NOW);
        journal.commit();
        table.close(7, true, NOW + 5);
        table.close(8, true, NOW + 9); // a repeated request changes nothing
        journal.commit();

        assertThat(journal.allForms()).allSatisfy(each -> {
            assertThat(each.nextExpiryMillis()).isEqualTo(NOW + RETENTION);
            assertThat(each.emptyAtMillis()).isEqualTo(NOW + 5 + RETENTION);
        });
    }

    @Test
    void aNewDeliveryReopensAClosedMark() {
        table.mark(7, 1);
        table.close(7, true, NOW);
        journal.commit();

        table.mark(7, 2);

        assertThat(table.removeExpired(NOW + RETENTION)).isFalse();
    }

    @Test
    void closingsAndExpiriesWaitForTheNextEntryAndSurviveARollback() {
        table.mark(7, 3);
        table.mark(8, 4);
        table.close(7, true, NOW);
        journal.commit();
        table.removeExpired(NOW + RETENTION);
        table.close(8, true, NOW + RETENTION);
        assertThat(table.canWait()).isTrue();

        table.mark(9, 1);
        table.rollBack();
        journal.commit();

        assertThat(journal.allForms()).allSatisfy(each -> {
            assertThat(List.of(each.last(7), each.last(8), each.last(9))).containsExactly(0L, 4L, 0L);
            assertThat(each.emptyAtMillis()).isEqualTo(NOW + 2 * RETENTION);
        });
    }

    @Test
    void aMarkIsRemovedAtOnceIfNoCopyCanExist() {
        table.mark(7, 3);
        journal.commit();

        table.close(7, false, NOW);
        journal.commit();

        assertThat(journal.allForms())
                .allSatisfy(each -> assertThat(each.last(7)).isZero());
        assertThat(journal.hasSnapshot()).isFalse();
    }

    @Test
    void closingAnUnknownSequenceStoresNothing() {
        table.close(7, true, NOW);

        assertThat(journal.hasChange()).isFalse();
    }

    @Test
    void aMergeKeepsTheHigherMarksButDoesNotRestoreExpiredOnes() {
        var base = new DeduplicationTable();
        base.mark(9, 2);
        var theirs = new DeduplicationTable();
        theirs.mark(7, 1);
        theirs.mark(8, 6);
        theirs.mark(9, 2);
        table.mark(7, 3);
        table.mark(8, 4);

        table.merge(base, theirs);

        assertThat(List.of(table.last(7), table.last(8), table.last(9))).containsExactly(3L, 6L, 0L);
    }
}
