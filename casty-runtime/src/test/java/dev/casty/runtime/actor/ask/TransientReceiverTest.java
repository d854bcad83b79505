package dev.casty.runtime.actor.ask;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.runtime.actor.delivery.DeliveryPosition;
import dev.casty.runtime.actor.event.EventBus;
import dev.casty.runtime.actor.host.ActorEndpoint;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TransientReceiverTest {
    private final EventBus events = new EventBus("system", () -> 0, task -> {});
    private final TransientReceiver receiver = new TransientReceiver();
    private final List<String> outcomes = new ArrayList<>();

    private static final class Gateway implements ActorEndpoint {
        @Override
        public String path() {
            return "/gateway";
        }

        @Override
        public void deliver(Object element) {}

        @Override
        public void deadLetter(Object message, String reason) {}
    }

    private DeliveredMessage delivery(long sequence, long number, long previous) {
        return new DeliveredMessage(
                "charge",
                new Gateway(),
                new DeliveryPosition(sequence, number, previous, -1),
                events,
                (message, outcome) -> outcomes.add(Optional.ofNullable(outcome.cause())
                        .map(Throwable::getMessage)
                        .orElse("confirmed")));
    }

    @Test
    void anAnsweredDeliveryIsNotKeptAliveButItsSuccessIsRemembered() {
        var answered = new WeakReference<>(handled(delivery(7, 1, 0)));

        handled(delivery(8, 1, 0));

        await().atMost(Duration.ofMinutes(1)).until(() -> {
            System.gc();
            return answered.get() == null;
        });
        assertThat(receiver.accepts(delivery(7, 3, 2))).isFalse();
        assertThat(receiver.accepts(delivery(7, 2, 1))).isTrue();
    }

    private DeliveredMessage handled(DeliveredMessage delivery) {
        assertThat(receiver.accepts(delivery)).isTrue();
        delivery.answer(null);
        return delivery;
    }

    @Test
    void theLatestDeliveryMayBeRepeatedButAnOlderOneIsRejected() {
        assertThat(receiver.accepts(delivery(7, 2, 0))).isTrue();
        assertThat(receiver.accepts(delivery(7, 2, 0))).isTrue();
        assertThat(receiver.accepts(delivery(7, 1, 0))).isFalse();
        assertThat(receiver.accepts(delivery(8, 1, 0))).isTrue();

        assertThat(outcomes).containsExactly("/gateway has already handled a later delivery");
    }

    @Test
    void closingASequenceFencesOffLateAttempts() {
        assertThat(receiver.accepts(delivery(7, 0, 0))).isFalse();
        assertThat(outcomes).containsExactly("confirmed");

        assertThat(receiver.accepts(delivery(7, 1, 0))).isFalse();
    }

    @Test
    void aRestoredSenderGetsThroughOnItsFourthAttempt() {
        receiver.accepts(delivery(7, 5, 0));

        assertThat(IntStream.range(0, 4).mapToObj(attempt -> receiver.accepts(delivery(7, 1, 0))))
                .containsExactly(false, false, false, true);
        assertThat(receiver.accepts(delivery(7, 2, 0))).isTrue();
    }

    @Test
    void aPipelinedDeliveryWaitsUntilItsPredecessorHasSucceeded() {
        var first = delivery(7, 1, 0);
        receiver.accepts(first);
        assertThat(receiver.accepts(delivery(7, 2, 1))).isFalse();

        first.answer(null);
        assertThat(receiver.accepts(delivery(7, 2, 1))).isTrue();
    }

    @Test
    void aWithdrawnDeliveryIsNotHandled() {
        var withdrawn = delivery(7, 1, 0);
        withdrawn.withdraw();

        assertThat(receiver.accepts(withdrawn)).isFalse();
    }

    @Test
    void aRestartFailsOnlyTheDeliveriesWhoseReplyWasDeferred() {
        var deferred = delivery(7, 1, 0);
        receiver.accepts(deferred);
        deferred.replyTo();
        receiver.accepts(delivery(8, 1, 0));

        receiver.instanceEnded();

        assertThat(outcomes).containsExactly("/gateway has restarted or stopped before it replied");
    }
}
