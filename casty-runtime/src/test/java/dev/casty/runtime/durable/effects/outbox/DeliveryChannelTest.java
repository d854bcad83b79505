package dev.casty.runtime.durable.effects.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.runtime.durable.parts.DeliverySequence;
import dev.casty.runtime.durable.parts.Outbox;
import dev.casty.runtime.durable.parts.StateParts;
import dev.casty.runtime.durable.parts.StoredMessage;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DeliveryChannelTest {
    private final Outbox outbox = new StateParts().outbox();
    private final DeliverySequence sequence = outbox.open(7, new byte[0], null);
    private final DeliveryChannel channel = new DeliveryChannel(2);
    private final PendingDelivery first = committed(sequence);
    private final PendingDelivery second = committed(sequence);
    private final PendingDelivery third = committed(sequence);

    private PendingDelivery committed(DeliverySequence of) {
        var delivery = new PendingDelivery(outbox.add(of, new StoredMessage("Charge", "", new byte[0])));
        delivery.isCommitted = true;
        return delivery;
    }

    private List<PendingDelivery> send() {
        return Stream.generate(channel::next).takeWhile(Objects::nonNull).toList();
    }

    private void confirmHead() {
        assertThat(channel.attemptEnded(channel.head(), channel.round())).isTrue();
        channel.removeHead();
    }

    @Test
    void deliveriesArePipelinedUpToTheWindow() {
        List.of(first, second, third).forEach(channel::add);

        assertThat(send()).containsExactly(first, second);
        confirmHead();
        assertThat(send()).containsExactly(third);
    }

    @Test
    void aLargeDeliveryFillsTheWindowAlone() {
        var large = new PendingDelivery(outbox.add(sequence, new StoredMessage("Upload", "", new byte[100_000])));
        large.isCommitted = true;
        List.of(large, first).forEach(channel::add);

        assertThat(send()).containsExactly(large);
        confirmHead();
        assertThat(send()).containsExactly(first);
    }

    @Test
    void aDeliveryWaitsForItsCommitAndHoldsUpLaterOnes() {
        first.isCommitted = false;
        channel.add(first);
        assertThat(channel.addIfNext(second)).isFalse();
        channel.add(second);
        assertThat(send()).isEmpty();

        first.isCommitted = true;
        assertThat(send()).containsExactly(first, second);
    }

    @Test
    void theNextSequenceWaitsUntilThePreviousOneIsDrained() {
        var later = committed(outbox.open(8, new byte[0], null));
        List.of(first, later).forEach(channel::add);

        assertThat(send()).containsExactly(first);
        confirmHead();
        assertThat(send()).containsExactly(later);
    }

    @Test
    void aNewRoundStartsAtTheOldestUnconfirmedDelivery() {
        List.of(first, second, third).forEach(channel::add);
        send();
        int oldRound = channel.round();

        channel.backOff();
        assertThat(send()).isEmpty();
        channel.resume();

        assertThat(send()).containsExactly(first, second);
        assertThat(channel.attemptEnded(first, oldRound)).isFalse();
        assertThat(send()).as("a late outcome frees no capacity").isEmpty();
    }

    @Test
    void aNewRoundSkipsDeliveriesThatWereConfirmedOutOfOrder() {
        List.of(first, second, third).forEach(channel::add);
        send();
        second.isHandled = true;

        channel.resume();

        assertThat(send()).containsExactly(first, third);
    }

    @Test
    void nothingPassesADeliveryThatIsAboutToBeDeadLettered() {
        List.of(first, second).forEach(channel::add);
        first.finalFailure = "failed";
        assertThat(send()).isEmpty();

        channel.removeHead();
        assertThat(send()).containsExactly(second);
    }

    @Test
    void nothingIsSentUntilEveryAwaitedOutcomeIsCommitted() {
        channel.add(first);
        channel.awaitCommit();
        channel.awaitCommit();

        channel.committed();
        assertThat(send()).isEmpty();
        channel.committed();
        assertThat(send()).containsExactly(first);
    }

    @Test
    void aRollbackFreesTheWindow() {
        assertThat(channel.addIfNext(first)).isTrue();
        assertThat(channel.addIfNext(second)).isTrue();
        assertThat(channel.addIfNext(third)).isFalse();
        channel.add(third);

        List.of(first, second, third).forEach(channel::rollBack);

        assertThat(channel.head()).isNull();
        List.of(first, second, third).forEach(channel::add);
        assertThat(send()).containsExactly(first, second);
    }

    @Test
    void theHeadHasNoPredecessorBecauseThatMayBeADeadLetter() {
        List.of(first, second).forEach(channel::add);
        assertThat(channel.predecessorOf(second)).isEqualTo(1);

        channel.removeHead();
        assertThat(channel.predecessorOf(second)).isZero();
    }
}
