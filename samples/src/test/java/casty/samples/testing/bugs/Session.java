package casty.samples.testing.bugs;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.time.Duration;

/**
 * A session that expires half an hour after login. The bug: a restart cancels its timer, and the timer is not set
 * again.
 */
@Actor
@Durable
final class Session {
    record Login() {}

    record Visit(String page) {}

    record IsOpen() {}

    record Expire() {}

    final StatisticsRef statistics;
    boolean isOpen;

    Session(StatisticsRef statistics) {
        this.statistics = statistics;
    }

    @On
    void login(Login event, SessionContext ctx) {
        isOpen = true;
        ctx.schedule(Duration.ofMinutes(30), new Expire());
    }

    @On
    void visit(Visit visit) {
        statistics.ask(new Statistics.Count(visit.page()));
    }

    @On
    boolean isOpen(IsOpen query) {
        return isOpen;
    }

    @On
    void expire(Expire event) {
        isOpen = false;
    }
}
