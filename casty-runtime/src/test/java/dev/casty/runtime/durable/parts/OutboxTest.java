package dev.casty.runtime.durable.parts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.journal.WakeTime;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OutboxTest {
    private static final StoredMessage MESSAGE = new StoredMessage("Charge", "", new byte[] {1});

    private final RecordedPart<Outbox> journal = new RecordedPart<>(Outbox::new);
    private final Outbox outbox = journal.part();
    private final DeliverySequence sequence = outbox.open(7, new byte[] {2}, null);
    private final OutboxEntry first = outbox.add(sequence, MESSAGE);
    private final OutboxEntry second = outbox.add(sequence, MESSAGE);

    @BeforeEach
    void commitTwoDeliveries() {
        journal.commit();
    }

    private static List<String> pending(Outbox outbox) {
        return outbox.sequences().stream()
                .flatMap(each -> each.pending().stream())
                .map(OutboxEntry::id)
                .toList();
    }

    private static List<String> deadLetters(Outbox outbox) {
        return outbox.sequences().stream()
                .flatMap(each -> each.deadLetters().stream())
                .map(each -> each.entry().id())
                .toList();
    }

    private static DeliverySequence only(Outbox outbox) {
        return outbox.sequences().iterator().next();
    }

    private static OutboxEntry head(Outbox outbox) {
        return only(outbox).pending().iterator().next();
    }

    @Test
    void aRollbackRemovesAdditionsButKeepsOutcomes() {
        outbox.confirm(first);
        var third = outbox.add(sequence, MESSAGE);
        var other = outbox.open(8, new byte[0], null);
        outbox.add(other, MESSAGE);

        outbox.rollBack();
        journal.commit();

        assertThat(third.isRolledBack()).isTrue();
        assertThat(other.isOpen()).isFalse();
        assertThat(journal.allForms()).allSatisfy(each -> {
            assertThat(pending(each)).containsExactly("7-2");
            assertThat(each.pending()).isEqualTo(1);
        });
    }

    @Test
    void aReplysConfirmationIsRolledBackWithItsHandler() {
        outbox.confirmWithChange(first);
        outbox.rollBack();

        assertThat(journal.allForms())
                .allSatisfy(each -> assertThat(pending(each)).containsExactly("7-1", "7-2"));
    }

    @Test
    void aConfirmationWaitsForTheNextEntryUnlessItIsUrgent() {
        outbox.confirm(first);
        assertThat(outbox.hasUnwritten()).isTrue();
        assertThat(outbox.canWait()).isTrue();

        outbox.writeSoon();
        assertThat(outbox.canWait()).isFalse();
    }

    @Test
    void aLaterConfirmationDoesNotCoverADeadLetter() {
        outbox.deadLetter(first, "declined");
        outbox.confirm(second);
        journal.commit();

        assertThat(journal.allForms()).allSatisfy(each -> {
            assertThat(deadLetters(each)).containsExactly("7-1");
            assertThat(only(each).isDone()).isFalse();
            assertThat(each.wakeMillis()).isEqualTo(WakeTime.NEVER);
        });
    }

    @Test
    void aDrainedSequenceKeepsTheActorDueUntilItIsClosed() {
        outbox.confirm(first);
        outbox.confirm(second);
        journal.commit();
        assertThat(journal.allForms()).allSatisfy(each -> {
            assertThat(only(each).isDone()).isTrue();
            assertThat(each.hasUnfinishedWork()).isTrue();
        });

        outbox.close(sequence);
        journal.commit();
        assertThat(journal.allForms()).allSatisfy(each -> {
            assertThat(each.sequences()).isEmpty();
            assertThat(each.wakeMillis()).isEqualTo(WakeTime.NEVER);
        });
    }

    @Test
    void aResentDeadLetterGoesToTheEndAndKeepsItsId() {
        outbox.deadLetter(first, "declined");

        sequence.resend(1, MESSAGE);

        assertThat(pending(journal.fromSnapshot())).containsExactly("7-2", "7-1");
        assertThat(sequence.pending()).extracting(OutboxEntry::number).containsExactly(2L, 3L);
    }

    @Test
    void aMergeAddsTheOtherVersionsNewDeliveriesOnce() {
        var base = journal.replayed();
        var theirs = journal.replayed();
        theirs.add(only(theirs), MESSAGE);
        theirs.add(theirs.open(8, new byte[0], null), MESSAGE);
        outbox.confirm(first);

        outbox.merge(base, theirs);
        outbox.merge(base, theirs);
        journal.commit();

        assertThat(journal.allForms())
                .allSatisfy(each -> assertThat(pending(each)).containsExactly("7-2", "7-3", "8-1"));
    }

    @Test
    void aMergeDoesNotReopenASequenceThatThisVersionHasClosed() {
        var base = journal.replayed();
        outbox.confirm(first);
        outbox.confirm(second);
        outbox.close(sequence);

        outbox.merge(base, base);

        assertThat(outbox.sequences()).isEmpty();
    }

    @Test
    void aMergeKeepsADrainedSequenceSoThatItIsClosed() {
        var theirs = new Outbox();
        theirs.confirm(theirs.add(theirs.open(8, new byte[0], null), MESSAGE));

        outbox.merge(new Outbox(), theirs);
        journal.commit();

        assertThat(journal.allForms()).allSatisfy(each -> {
            var adopted = List.copyOf(each.sequences()).getLast();
            assertThat(adopted.isDone()).isTrue();
            assertThat(adopted.lastConfirmed()).isNotNull();
        });
    }

    /** The receiver's mark is past the dead letter, so another attempt would be confirmed without being handled. */
    @Test
    void aMergeKeepsADeadLetterThatThisVersionHasAsPending() {
        var base = journal.replayed();
        var theirs = journal.replayed();
        theirs.deadLetter(head(theirs), "declined");
        theirs.confirm(head(theirs));

        outbox.merge(base, theirs);

        assertThat(deadLetters(outbox)).containsExactly("7-1");
    }

    @Test
    void aMergedDeadLetterIsResentUnderANumberThatTheReceiverHasNotSeen() {
        var theirs = new Outbox();
        var other = theirs.open(8, new byte[0], null);
        theirs.deadLetter(theirs.add(other, MESSAGE), "declined");
        theirs.confirm(theirs.add(other, MESSAGE));
        outbox.merge(new Outbox(), theirs);
        journal.commit();

        var adopted = List.copyOf(journal.replayed().sequences()).getLast();
        adopted.resend(1, MESSAGE);

        assertThat(adopted.pending()).extracting(OutboxEntry::number).containsExactly(3L);
    }
}
