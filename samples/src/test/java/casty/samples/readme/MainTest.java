package casty.samples.readme;

import casty.samples.printed.Printed;
import org.junit.jupiter.api.Test;

class MainTest {
    @Test
    void mainPrintsWhatTheReadmeShows() throws Exception {
        Printed.expect(MainTest.class, _ -> new Main().main());
    }
}
