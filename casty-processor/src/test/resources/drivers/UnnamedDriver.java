import static dev.casty.processor.driver.Wire.assertRoundTrips;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import org.junit.jupiter.api.Test;

class UnnamedDriver {
    @Test
    void actorsAndUnionsMayBeInTheUnnamedPackage(ActorSystem system) {
        var lonely = system.actor(LonelyRef.spec(null));

        assertThat(Lonely_OnlyRef.of(lonely).askAsync(new Lonely.Work(lonely)).join())
                .isNull();
        assertRoundTrips(LonelyDispatch.TYPE, new Lonely.Work(lonely));
    }
}
