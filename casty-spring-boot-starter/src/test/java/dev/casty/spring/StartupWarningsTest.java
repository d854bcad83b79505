package dev.casty.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.journal.Journal;
import dev.casty.journal.MemoryJournal;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.task.TaskExecutionAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;

/** A setup that may lose work or state still starts, but with a warning. */
@ExtendWith(OutputCaptureExtension.class)
class StartupWarningsTest {
    private final ApplicationContextRunner contexts = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    CastyAutoConfiguration.class, PostgresAutoConfiguration.class,
                    TaskExecutionAutoConfiguration.class, TaskSchedulingAutoConfiguration.class));

    @EnableAsync
    @EnableScheduling
    static class Tasks {}

    @ParameterizedTest
    @CsvSource({
        "true, await-termination-period=1m, true",
        "true, await-termination=true, true",
        "true, await-termination=true await-termination-period=1m, false",
        "true, await-termination=false, false",
        "false, await-termination=true, false"
    })
    void tasksThatShutdownCannotWaitForAreReported(
            boolean isVirtual, String settings, boolean warns, CapturedOutput log) {
        var runner = contexts.withUserConfiguration(Tasks.class)
                .withPropertyValues("spring.threads.virtual.enabled=" + isVirtual);
        for (var each : settings.split(" ", -1)) {
            runner = runner.withPropertyValues("spring.task.execution.shutdown." + each);
        }

        runner.run(context -> assertThat(context).hasNotFailed());

        assertThat(log.getAll().contains("will not wait for @Async")).isEqualTo(warns);
        assertThat(log.getAll().contains("will not wait for @Scheduled")).isEqualTo(isVirtual);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aJournalBeanIsReportedIfItReplacesPostgres(boolean enabled, CapturedOutput log) {
        contexts.withBean(Journal.class, MemoryJournal::new)
                .withPropertyValues("casty.postgres.enabled=" + enabled)
                .run(context -> assertThat(context).hasNotFailed());

        assertThat(log.getAll().contains("own Journal bean, a " + MemoryJournal.class.getName()))
                .isEqualTo(enabled);
    }
}
