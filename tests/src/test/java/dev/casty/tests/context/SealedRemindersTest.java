package dev.casty.tests.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.MessageHasNoCodecException;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A reminder's message may have a sealed type of the actor as its static type. */
class SealedRemindersTest {
    private static final Duration DELAY = Duration.ofHours(1);

    sealed interface Message {}

    sealed interface Outcome extends Message {}

    sealed interface Failure extends Outcome {}

    record Ship(String carrier) implements Outcome {}

    record Expire() implements Failure {}

    record Print(Runnable printer) implements Message {}

    record Place(boolean isPaid) {}

    record Finish(boolean prints) {}

    record GetHandled() {}

    @Actor
    @Durable
    @Prefix("Parcel")
    static final class Parcel {
        List<String> handled = new ArrayList<>();

        @On
        void place(Place place, ParcelContext ctx) {
            ctx.remind("next", DELAY, place.isPaid() ? new Ship("post") : new Expire());
        }

        @On
        void finish(Finish finish, ParcelContext ctx) throws MessageHasNoCodecException {
            ctx.remind("next", DELAY, finish.prints() ? new Print(() -> {}) : new Expire());
        }

        @On
        void handle(Message message) {
            handled.add(message.toString());
        }

        @On
        List<String> handled(GetHandled query) {
            return List.copyOf(handled);
        }
    }

    @Test
    void aNestedSealedTypeIsStoredAndFiresAfterACrash() {
        Simulation.run(1, new MemoryJournal(), simulation -> {
            simulation.actor("paid", ParcelRef.spec()).ask(new Place(true));
            simulation.actor("unpaid", ParcelRef.spec()).ask(new Place(false));
            simulation.crash();
            var paid = simulation.actor("paid", ParcelRef.spec());
            var unpaid = simulation.actor("unpaid", ParcelRef.spec());

            simulation.advance(DELAY.multipliedBy(2));

            assertThat(paid.ask(new GetHandled())).containsExactly("Ship[carrier=post]");
            assertThat(unpaid.ask(new GetHandled())).containsExactly("Expire[]");
        });
    }

    @Test
    void aPartlySerializableTypeRejectsOnlyItsUnserializableMessages() {
        Simulation.run(1, new MemoryJournal(), simulation -> {
            var parcel = simulation.actor("parcel", ParcelRef.spec());

            parcel.ask(new Finish(false));
            assertThatThrownBy(() -> parcel.ask(new Finish(true)))
                    .rootCause()
                    .isInstanceOf(MessageHasNoCodecException.class)
                    .hasMessageContainingAll("Print is not serializable", "Runnable");
            simulation.advance(DELAY.multipliedBy(2));

            assertThat(parcel.ask(new GetHandled())).containsExactly("Expire[]");
        });
    }
}
