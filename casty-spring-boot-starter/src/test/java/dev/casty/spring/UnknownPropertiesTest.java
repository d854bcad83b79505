package dev.casty.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import dev.casty.journal.Journal;
import dev.casty.journal.MemoryJournal;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** An unknown property fails startup only if state would be at risk, or in strict mode. */
@Slow
class UnknownPropertiesTest {
    private static final String CLUSTER = "casty.cluster.enabled=true casty.cluster.network=local casty.cluster.port=0";

    private final ApplicationContextRunner contexts = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(CastyAutoConfiguration.class, PostgresAutoConfiguration.class));

    private ApplicationContextRunner with(String properties) {
        return contexts.withPropertyValues(properties.split(" "));
    }

    private static ApplicationContextRunner withVariable(ApplicationContextRunner runner, String name) {
        var source = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        return runner.withInitializer(context -> context.getEnvironment()
                .getPropertySources()
                .replace(source, new SystemEnvironmentPropertySource(source, Map.of(name, "x"))));
    }

    @ParameterizedTest
    @CsvSource({
        "casty.postgres.enabled=true casty.postgres.shema=shop, casty.postgres.schema",
        "casty.postgres.enabled=true casty.postgres.ulr=jdbc:postgresql:?password=secret, casty.postgres.url",
        "casty.postgresql.enabled=true, casty.postgres.enabled",
        "casty.postgres-enabled=true, casty.postgres.enabled",
        "casty.jornal=states, casty.journal",
        CLUSTER + " casty.cluster.seed[0]=127.0.0.1:1, casty.cluster.seeds",
        CLUSTER + " casty.cluster.tsl.key=node.key, casty.cluster.tls.key"
    })
    void aNearMissOfAStorageSettingFailsStartup(String properties, String intended) {
        with(properties)
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContaining("misspelling of " + intended)
                        .hasMessageNotContaining("secret"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "casty.ask-timeuot=1s",
                "casty.region=eu",
                "casty.cluster.enable=false",
                "casty.postgres.enabled=false casty.postgres.shema=shop",
                "casty.postgres.enabled=false casty.postgres.enable=true",
                CLUSTER + " casty.cluster.ip=127.0.0.1"
            })
    void anyOtherUnknownPropertyFailsStartupOnlyInStrictMode(String properties) {
        with(properties).run(context -> assertThat(context).hasNotFailed());
        with(properties + " casty.strict=true")
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining("casty.strict is true"));
    }

    @Test
    void aNearMissIsHarmlessIfTheApplicationSuppliesTheJournal() {
        with("casty.jornal=states")
                .withBean(Journal.class, MemoryJournal::new)
                .run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void anEnvironmentVariableFailsStartupOnlyAsANearMiss() {
        withVariable(contexts, "CASTY_JORNAL")
                .run(context ->
                        assertThat(context).getFailure().hasStackTraceContaining("misspelling of casty.journal"));
        withVariable(with("casty.strict=true"), "CASTY_SERVICE_HOST")
                .run(context -> assertThat(context).hasNotFailed());
    }
}
