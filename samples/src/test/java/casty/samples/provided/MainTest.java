package casty.samples.provided;

import casty.samples.printed.Printed;
import org.junit.jupiter.api.Test;

class MainTest {
    @Test
    void mainPrintsWhatTheGuideShows() throws Exception {
        Printed.expect(MainTest.class, _ -> new Main().main());
    }
}
