package a;

import static dev.casty.processor.driver.Wire.assertRoundTrips;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import org.junit.jupiter.api.Test;

class QualifiedDriver {
    @Test
    void refsWithTheSameSimpleNameAreDistinguished(ActorSystem system) {
        var other = system.actor(b.DoorRef.spec());
        var door = system.actor(DoorRef.spec(other, null));

        b.DoorRef reply = door.ask(new Door.Open(other));

        assertThat(reply).isEqualTo(other);
        assertRoundTrips(DoorDispatch.TYPE, new Door.Open(other));
    }
}
