package dev.casty.runtime.durable.effects.repair;

import static dev.casty.inspect.RepairAction.CANCEL;
import static dev.casty.inspect.RepairAction.RESEND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.inspect.EffectReport;
import dev.casty.inspect.EffectReport.Kind;
import dev.casty.inspect.EffectReport.Status;
import dev.casty.inspect.RepairAction;
import dev.casty.runtime.actor.event.EventBus;
import dev.casty.runtime.durable.parts.DeadLetterNote;
import dev.casty.runtime.durable.parts.StateParts;
import dev.casty.runtime.durable.parts.StoredMessage;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Requests that arrive after their effect has changed, as when they are repeated after a failover. */
class PartRepairsTest {
    private static final StoredMessage MESSAGE = new StoredMessage("Pay", "", new byte[] {1});
    private static final Instant EARLIER = Instant.ofEpochSecond(1);
    private static final Instant LATER = Instant.ofEpochSecond(2);

    private final StateParts parts = new StateParts();
    private final EventBus events = new EventBus("system", () -> 0, Runnable::run);

    @Test
    void aRepeatedResendSkipsAMessageThatHasFailedAgain() {
        var outbox = parts.outbox();
        var id = outbox.addDeadLetter(outbox.open(7, new byte[] {1}, null), MESSAGE, declinedAt(EARLIER));
        var request = listed(id, Kind.DELIVERY, Status.DEAD_LETTER, EARLIER);
        assertThat(apply(RESEND, request)).isOne();
        outbox.deadLetter(Objects.requireNonNull(outbox.findPending(id)), declinedAt(LATER));

        assertThat(apply(RESEND, request)).isZero();

        assertThat(outbox.pending()).isZero();
        assertThat(apply(RESEND, listed(id, Kind.DELIVERY, Status.DEAD_LETTER, LATER)))
                .isOne();
    }

    @Test
    void cancelingAFailingSeriesSkipsItOnceItHasRecovered() {
        var request = listed(scheduleTick(EARLIER), Kind.REMINDER, Status.FAILING, EARLIER);
        var next = scheduleTick(LATER);

        assertThat(apply(CANCEL, request)).isZero();

        assertThat(parts.reminders().get("tick")).isNotNull();
        assertThat(apply(CANCEL, listed(next, Kind.REMINDER, Status.FAILING, LATER)))
                .isOne();
    }

    private String scheduleTick(Instant due) {
        parts.reminders().set("tick", due.toEpochMilli(), 1_000, true, MESSAGE);
        return EffectIds.of(Objects.requireNonNull(parts.reminders().get("tick")));
    }

    private int apply(RepairAction action, EffectReport effect) {
        return new PartRepairs(parts, new StoredRetryRepairs(parts), events, LATER.toEpochMilli())
                .apply(new ActorRepair(action, List.of(effect)))
                .repaired();
    }

    private static String declinedAt(Instant time) {
        return new DeadLetterNote("declined", 1, time).text();
    }

    private static EffectReport listed(String id, Kind kind, Status status, Instant since) {
        return new EffectReport("/shop", "Shop", "node", id, kind, status, "/till", "Pay", since, 1, "declined");
    }
}
