package dev.casty.runtime.actor.failure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorFailedException;
import dev.casty.ActorStoppedException;
import dev.casty.MailboxFullException;
import dev.casty.runtime.actor.delivery.QueueTicket;
import dev.casty.runtime.actor.failure.AttemptOutcome.Reason;
import dev.casty.runtime.actor.failure.AttemptOutcome.Rejected;
import dev.casty.runtime.actor.host.ClassifiedFailure;
import org.junit.jupiter.api.Test;

/** Pins the texts that released nodes send and recognize. */
class OutcomeCodecTest {
    private static void assertEncodes(Rejected rejection, Class<?> exception, String text) {
        assertThat(rejection.cause()).isInstanceOf(exception).hasMessage(text);
        assertThat(OutcomeCodec.decode(rejection::cause)).isEqualTo(rejection);
    }

    @Test
    void everyRejectionHasTheTextOfTheReleases() {
        assertEncodes(
                OutcomeCodec.waiting("/a", "bank", null),
                MailboxFullException.class,
                "/a has no permit of the limit bank yet. The delivery keeps its place and will be repeated");
        assertEncodes(
                OutcomeCodec.waiting("/a", "bank", new QueueTicket(1, 2, 3, 4)),
                MailboxFullException.class,
                "/a has no room in the queue of the limit bank. The delivery is parked with the ticket 1/2/3/4");
        assertEncodes(OutcomeCodec.missing("/a now"), ActorStoppedException.class, "there is no actor /a now");
        assertEncodes(
                OutcomeCodec.givenUp("7-1"), ActorFailedException.class, "the sender has given up the delivery 7-1");
        assertEncodes(
                OutcomeCodec.unreleasedReplies("/a", "call"),
                MailboxFullException.class,
                "/a did not handle String: it already has too many replies that their callers have yet to release");
    }

    @Test
    void aNodeThatLacksAMessageIsRecognized() {
        var failure = new ActorStoppedException("/a on b does not know the message that was sent", null);

        assertThat(OutcomeCodec.decode(() -> failure)).isEqualTo(new Rejected(Reason.UNKNOWN_MESSAGE, failure, null));
    }

    @Test
    void aHandlerThatQuotesARejectionHasFailed() {
        var failure = new ActorFailedException(
                "/a failed while handling Pay: there is no actor /b and will be repeated", new IllegalStateException());

        var received = new ClassifiedFailure(() -> failure, true);
        assertThat(OutcomeCodec.decode(received)).isSameAs(received);
    }

    @Test
    void aRefusalHasTheTextOfTheReleases() {
        var refusal = new IllegalStateException("closed");
        var encoded = OutcomeCodec.encodeRefusal(refusal);

        assertThat(encoded)
                .hasMessageStartingWith("the actor refused the message: ")
                .hasCause(refusal);
        assertThat(OutcomeCodec.decodeRefusal(encoded)).hasCause(refusal);
        assertThat(OutcomeCodec.decodeRefusal(new ActorFailedException("/a failed", refusal)))
                .isNull();
    }

    @Test
    void theStoredReasonsOfTheReleasesAreRecognized() {
        assertThat(OutcomeCodec.isWithdrawn("/a has no reply to Pay: the call was withdrawn"))
                .isTrue();
        assertThat(OutcomeCodec.isAbandoned("its step has been given up")).isTrue();
        assertThat(OutcomeCodec.operatorReasonIn("waits for an operator: pay failed"))
                .isEqualTo("pay failed");
        assertThat(OutcomeCodec.operatorReasonIn("pay failed")).isEmpty();
    }
}
