package casty.samples.checkout;

import casty.samples.printed.Printed;
import dev.casty.depth.Rotating;
import dev.casty.depth.Slow;
import org.junit.jupiter.api.Test;

@Slow
@Rotating
class MainTest {
    @Test
    void mainPrintsWhatTheGuideShows() throws Exception {
        Printed.expect(MainTest.class, new Main()::main);
    }
}
