package dev.casty.tests.refs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.Union;
import dev.casty.tests.patience.PatientSystem;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A union whose members together accept a sealed type. */
class SpanningUnionTest {
    sealed interface Signal {}

    sealed interface Partly {}

    record Up() implements Signal, Partly {}

    record Down() implements Signal {}

    record Sideways() implements Partly {}

    @Actor
    @Prefix("Ups")
    static final class Ups {
        int count;

        @On
        int up(Up up) {
            return ++count;
        }
    }

    @Actor
    @Prefix("Downs")
    static final class Downs {
        int count;

        @On
        int down(Down down) {
            return ++count;
        }
    }

    @Union({Ups.class, Downs.class})
    @Prefix("Signals")
    interface Signals {}

    @Test
    void sendAndAsRouteEachMessageToItsMember() {
        try (var system = PatientSystem.create()) {
            var signals = SignalsRef.of(system.actor(UpsRef.spec()), system.actor(DownsRef.spec()));

            for (Signal each : List.of(new Up(), new Down(), new Down())) {
                signals.send(each);
                signals.as(Signal.class).send(each);
            }

            assertThat(signals.ask(new Up())).isEqualTo(3);
            assertThat(signals.ask(new Down())).isEqualTo(5);
        }
    }

    @Test
    void asReturnsAMembersOwnRecipientIfThatSufficesAndRejectsATypeThatIsNotCovered() {
        try (var system = PatientSystem.create()) {
            var ups = system.actor(UpsRef.spec());
            var signals = SignalsRef.of(ups, system.actor(DownsRef.spec()));

            assertThat(signals.as(Up.class)).isEqualTo(ups.as(Up.class));
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> signals.as(Partly.class))
                    .withMessageContaining("does not accept every");
        }
    }
}
