package casty.samples.cluster;

import casty.samples.printed.Printed;
import dev.casty.depth.Rotating;
import dev.casty.depth.Slow;
import org.junit.jupiter.api.Test;

@Rotating
@Slow
class MainTest {
    @Test
    void mainPrintsWhatTheGuideShows() throws Exception {
        Printed.expect(MainTest.class, _ -> new Main().main());
    }
}
