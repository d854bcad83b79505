package dev.casty.spring;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.depth.Slow;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The starter holds reminders back until the application context has started. */
@Slow
class BackgroundWorkTest {
    @Actor
    @Durable
    @Prefix("AlarmClock")
    static final class AlarmClock {
        record SetForNow() {}

        record Ring() {}

        record HasRung() {}

        boolean hasRung;

        @On
        void set(SetForNow order, AlarmClockContext ctx) {
            ctx.remind("ring", Duration.ZERO, new Ring());
        }

        @On
        void ring(Ring due) {
            hasRung = true;
        }

        @On
        boolean hasRung(HasRung question) {
            return hasRung;
        }
    }

    @Configuration(proxyBeanMethods = false)
    static class SlowStartup {
        @Bean
        AlarmClockRef alarmClock(ActorSystem system) {
            var spec = AlarmClockRef.spec();
            var clock =
                    system.actor("clock", system instanceof ClusterSystem ? spec.scope(ClusterScope.cluster()) : spec);
            clock.ask(new AlarmClock.SetForNow(), ofMinutes(1));
            await().pollInterval(ofMillis(20)).during(ofMillis(200)).until(() -> !clock.ask(new AlarmClock.HasRung()));
            return clock;
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReminderThatIsDueDuringStartupFiresAfterIt(boolean isClustered, @TempDir Path folder) {
        var runner = new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(CastyAutoConfiguration.class))
                .withUserConfiguration(SlowStartup.class)
                .withPropertyValues("casty.journal=" + folder.resolve("states"));
        if (isClustered) {
            runner = runner.withPropertyValues(
                    "casty.cluster.enabled=true",
                    "casty.cluster.network=local",
                    "casty.cluster.host=127.0.0.1",
                    "casty.cluster.port=0");
        }

        runner.run(context -> {
            var clock = context.getBean(AlarmClockRef.class);
            await().atMost(ofMinutes(1)).until(() -> clock.ask(new AlarmClock.HasRung()));
        });
    }
}
