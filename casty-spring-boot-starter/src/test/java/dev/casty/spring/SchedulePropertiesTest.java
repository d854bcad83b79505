package dev.casty.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.depth.Slow;
import dev.casty.journal.Journal;
import dev.casty.journal.MemoryJournal;
import dev.casty.schedule.Cron;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/**
 * Tests {@code casty.schedules.*}. The actor is compiled separately, because every system that can see it starts it.
 */
@Slow
@ExtendWith(OutputCaptureExtension.class)
class SchedulePropertiesTest {
    private static final String BILLING = """
        import dev.casty.annotation.*;
        import dev.casty.schedule.Schedule;
        @Actor(methods = true) @Keyed("billing") final class Billing {
            @On @Schedule(name = "month-end", cron = "30 2 L * *", zone = "Europe/Berlin") void run() {}
        }
        """;

    private static URLClassLoader loader;

    private final ApplicationContextRunner withoutJournal = new ApplicationContextRunner()
            .withClassLoader(loader)
            .withConfiguration(AutoConfigurations.of(CastyAutoConfiguration.class))
            .withPropertyValues("casty.strict=true");
    private final ApplicationContextRunner contexts = withoutJournal.withBean(Journal.class, MemoryJournal::new);

    @BeforeAll
    static void compile(@TempDir Path classes) throws IOException {
        new Program(classes).compile("Billing", BILLING);
        loader = new URLClassLoader(new URL[] {classes.toUri().toURL()}, SchedulePropertiesTest.class.getClassLoader());
    }

    @AfterAll
    static void closeLoader() throws IOException {
        loader.close();
    }

    private static void assertRunsAt(Cron expected, ApplicationContextRunner runner) {
        runner.run(context -> {
            var inspector = context.getBean(ActorSystem.class).inspector();
            var schedules = await().atMost(Duration.ofMinutes(1)).until(inspector::schedules, all -> !all.isEmpty());

            assertThat(schedules.getFirst().cron()).isEqualTo(expected);
            assertThat(schedules.getFirst().next().isEmpty()).isEqualTo(expected.equals(Cron.NEVER));
        });
    }

    @ParameterizedTest
    @CsvSource({
        "'',        '',         30 2 L * *, Europe/Berlin",
        "0 4 * * *, '',         0 4 * * *,  Europe/Berlin",
        "'',        Asia/Tokyo, 30 2 L * *, Asia/Tokyo",
        "@daily,    UTC,        0 0 * * *,  UTC"
    })
    void eachPropertyOverridesItsPartOfTheAnnotation(String cron, String zone, String times, ZoneId region) {
        assertRunsAt(
                Cron.parse(times, region),
                contexts.withPropertyValues(
                        "casty.schedules.month-end.cron=" + cron, "casty.schedules.month-end.zone=" + zone));
    }

    @Test
    void theOverrideReachesAClusterNode() {
        assertRunsAt(
                Cron.parse("@daily", ZoneId.of("Europe/Berlin")),
                contexts.withPropertyValues(
                        "casty.cluster.enabled=true",
                        "casty.cluster.network=local",
                        "casty.cluster.port=0",
                        "casty.schedules.month-end.cron=@daily"));
    }

    @Test
    void aHyphenPausesTheSchedule() {
        assertRunsAt(Cron.NEVER, contexts.withPropertyValues("casty.schedules.month-end.cron=-"));
    }

    @Test
    void withoutAJournalStartupFailsByNameUnlessTheScheduleIsPaused() {
        withoutJournal.run(context ->
                assertThat(context).getFailure().rootCause().hasMessageContainingAll("month-end", "casty.journal"));
        withoutJournal
                .withPropertyValues("casty.schedules.month-end.cron=-")
                .run(context -> assertThat(context).hasNotFailed());
    }

    @ParameterizedTest
    @CsvSource({
        "cron=0 0 4 * * *, write \"0 4 * * *\"",
        "cron=0 25 * * *, the hour must be between 0 and 23",
        "zone=Europe/Atlantis, there is no time zone"
    })
    void anInvalidValueFailsStartupByName(String property, String reason) {
        contexts.withPropertyValues("casty.schedules.month-end." + property)
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .isInstanceOf(InvalidConfigurationPropertyValueException.class)
                        .hasMessageContainingAll("casty.schedules.month-end", reason));
    }

    @Test
    void anUnknownNameIsReportedWithTheKnownOnes(CapturedOutput output) {
        contexts.withPropertyValues("casty.schedules.year-end.cron=@yearly")
                .run(context -> assertThat(context).hasNotFailed());

        assertThat(output).contains("the schedule year-end are configured, but no @Schedule", "[month-end]");
    }
}
