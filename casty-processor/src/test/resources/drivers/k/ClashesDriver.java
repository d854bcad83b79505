package k;

import static dev.casty.processor.driver.Wire.assertRoundTrips;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import org.junit.jupiter.api.Test;

class ClashesDriver {
    @Test
    void messagesMayBeNamedLikeClassesThatGeneratedCodeUses(ActorSystem system) {
        var actor = system.actor(ClashingRef.spec());

        assertThat(actor.ask(new Duration(), java.time.Duration.ofMinutes(1))).isInstanceOf(k.Object.class);
        assertThat(actor.ask(new Target())).isEqualTo(new k.String());
        assertThat(actor.ask(new List())).isEqualTo(new k.List());
        assertThat(actor.askAsync(new Outcome()).join()).isNull();
        assertRoundTrips(ClashingDispatch.TYPE, new String(), new Double(), new Throwable(), new BaseHandlers());
    }
}
