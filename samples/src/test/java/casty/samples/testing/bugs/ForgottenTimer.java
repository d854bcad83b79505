package casty.samples.testing.bugs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.testkit.CastyTest;
import dev.casty.testkit.Simulation;
import java.time.Duration;

/** A session runs in a shop whose statistics service fails intermittently. */
class ForgottenTimer {
    @CastyTest(seeds = 1000)
    void aSessionEndsAfterHalfAnHour(Simulation sim) {
        var statistics = sim.fake("statistics", StatisticsRef.class).answer(Statistics.Count.class, count -> {
            if (sim.chance().sometimes()) {
                throw new IllegalStateException("the statistics are down");
            }
            return 1;
        });
        SessionRef session = sim.actor("session", SessionRef.spec(statistics.ref()));
        session.send(new Session.Login());
        for (int visits = sim.chance().upTo(5); visits > 0; visits--) {
            session.send(new Session.Visit("/teapots"));
            sim.advance(Duration.ofMinutes(1));
        }
        sim.advance(Duration.ofMinutes(31));

        assertThat(session.ask(new Session.IsOpen())).isFalse();
    }
}
