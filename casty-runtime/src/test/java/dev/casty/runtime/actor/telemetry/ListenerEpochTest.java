package dev.casty.runtime.actor.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.telemetry.MessageListener;
import org.junit.jupiter.api.Test;

/** Senders in all systems read the same epoch, so a removed listener must leave no trace in it. */
class ListenerEpochTest {
    private static final MessageListener LISTENER = new MessageListener() {};

    /** The initial state, since systems of other tests may still be running. */
    private final boolean initiallyNone = ListenerEpoch.current() == ListenerEpoch.NONE;

    @Test
    void removingTheLastListenerRestoresTheInitialState() {
        try (var system = ActorSystem.create()) {
            var listening = system.listen(LISTENER);
            assertThat(ListenerEpoch.current()).isNotEqualTo(ListenerEpoch.NONE);

            listening.cancel();

            assertThat(ListenerEpoch.current() == ListenerEpoch.NONE).isEqualTo(initiallyNone);
        }
    }

    @Test
    void aClosedSystemNoLongerCountsAsListening() {
        try (var system = ActorSystem.create()) {
            system.listen(LISTENER);
        }

        assertThat(ListenerEpoch.current() == ListenerEpoch.NONE).isEqualTo(initiallyNone);
    }
}
