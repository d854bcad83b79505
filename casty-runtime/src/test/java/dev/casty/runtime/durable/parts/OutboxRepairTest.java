package dev.casty.runtime.durable.parts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.codec.Surroundings;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.durable.format.EntryWriter;
import dev.casty.runtime.durable.format.StateEncoder;
import io.netty.buffer.Unpooled;
import java.time.Instant;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class OutboxRepairTest {
    private static final StoredMessage MESSAGE = new StoredMessage("Pay", "", new byte[] {1});

    private final Outbox outbox = new Outbox();
    private final DeliverySequence sequence = outbox.open(-7, new byte[] {1}, null);
    private final String dead = outbox.addDeadLetter(sequence, MESSAGE, "declined");

    private Outbox recovered() {
        var snapshot = Objects.requireNonNull(outbox.snapshot(new StateEncoder(new Surroundings() {})));
        var parts = new StateParts();
        parts.load(EntryWriter.OUTBOX, new Unpacker(Unpooled.wrappedBuffer(snapshot)));
        return parts.outbox();
    }

    private OutboxEntry resendIn(Outbox version) {
        return version.resend(Objects.requireNonNull(version.findDeadLetter(dead)));
    }

    @Test
    void aResendNeverGetsTheNumberOfADroppedDelivery() {
        outbox.add(sequence, MESSAGE);
        var last = outbox.add(sequence, MESSAGE);
        outbox.deadLetter(last, "");
        outbox.drop(last);

        var next = recovered();

        assertThat(resendIn(next).number()).isGreaterThan(last.number());
        assertThat(next.pending()).isEqualTo(2);
        assertThat(next.hasDeadLetters()).isFalse();
    }

    @Test
    void aMergeDoesNotBringBackADeadLetterThatTheOtherVersionHasResent() {
        var ours = recovered();
        var theirs = recovered();
        resendIn(theirs);

        ours.merge(recovered(), theirs);

        assertThat(ours.hasDeadLetters()).isFalse();
        assertThat(ours.findPending(dead)).isNotNull();
    }

    @Test
    void aNoteWithOnlyAReasonHasNoTime() {
        var note = new DeadLetterNote("odd [attempts: 1, time: 2]", 3, Instant.ofEpochMilli(4));

        assertThat(DeadLetterNote.parse(note.text())).isEqualTo(note);
        assertThat(DeadLetterNote.parse("declined")).isEqualTo(new DeadLetterNote("declined", 0, null));
    }
}
