package dev.casty.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.cluster.ClusterConfig;
import dev.casty.dashboard.DashboardPages;
import dev.casty.dashboard.Operators;
import dev.casty.journal.Journal;
import dev.casty.journal.MemoryJournal;
import dev.casty.postgres.PostgresJournal;
import dev.casty.spring.actuator.RepairEndpoint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.actuate.autoconfigure.endpoint.EndpointAutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.AvailabilityProbesAutoConfiguration;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.HealthEndpointAutoConfiguration;
import org.springframework.boot.health.autoconfigure.registry.HealthContributorRegistryAutoConfiguration;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;

/** Configuration either takes effect or is reported. */
@ExtendWith(OutputCaptureExtension.class)
class ConfigurationTest {
    private final ApplicationContextRunner contexts = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    CastyAutoConfiguration.class, PostgresAutoConfiguration.class, DashboardAutoConfiguration.class));

    private static void assertRejected(ApplicationContextRunner runner, String... texts) {
        runner.run(context -> assertThat(context)
                .getFailure()
                .rootCause()
                .isInstanceOf(InvalidConfigurationPropertyValueException.class)
                .hasMessageContainingAll(texts));
    }

    /** Sets a property after the conditions have been evaluated, as starting an application built with AOT does. */
    private ApplicationContextRunner atRunTime(String property) {
        return contexts.withInitializer(context -> context.addBeanFactoryPostProcessor(
                beans -> TestPropertyValues.of(property).applyTo(context)));
    }

    @Test
    void aFeatureWithoutItsModuleFailsStartupBeforeAJournalIsCreated(@TempDir Path folder) {
        var without = contexts.withClassLoader(new FilteredClassLoader(PostgresJournal.class, DashboardPages.class))
                .withPropertyValues("casty.journal=" + folder.resolve("states"));

        assertRejected(without.withPropertyValues("casty.postgres.enabled=true"), "dev.casty:casty-postgres");
        assertRejected(without.withPropertyValues("casty.dashboard.enabled=true"), "dev.casty:casty-dashboard");
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void theNumberOfWorkersIsApplied() {
        contexts.withPropertyValues("casty.workers=3")
                .run(context -> assertThat(context.getBean(ActorSystem.class).figures())
                        .filteredOn(figure -> figure.measure().name().equals("casty.workers"))
                        .singleElement()
                        .satisfies(figure -> assertThat(figure.value()).isEqualTo(3)));
    }

    @Test
    void theMemoryBudgetReachesTheSystem() {
        contexts.withPropertyValues("casty.strict=true", "casty.memory-budget=3MB")
                .withBean(Journal.class, MemoryJournal::new)
                .run(context -> assertThat(context.getBean(ActorSystem.class).figures())
                        .filteredOn(figure -> figure.measure().name().equals("casty.memory.budget"))
                        .singleElement()
                        .satisfies(figure -> assertThat(figure.value()).isEqualTo(3 << 20)));
    }

    @Test
    void anInvalidNumberOfWorkersOrShutdownTimeoutFailsStartup() {
        assertRejected(contexts.withPropertyValues("casty.workers=0"), "casty.workers", "must be between 1 and");
        assertRejected(
                contexts.withPropertyValues("casty.shutdown-timeout=0s"), "casty.shutdown-timeout", "must be positive");
    }

    @Test
    void theOverridesOfLimitsReachTheSystem(CapturedOutput output) {
        contexts.withPropertyValues(
                        "casty.strict=true", "casty.limits[mail.eu].starts=5", "casty.limits[mail.eu].per=1m")
                .run(context -> assertThat(context).hasNotFailed());

        assertThat(output).contains("the limit mail.eu is configured, but no @Limit with that name was found");
    }

    @Test
    void aPeriodWithoutAUnitIsInSeconds() {
        contexts.withPropertyValues("casty.limits.sms.starts=5", "casty.limits.sms.per=60")
                .run(context -> assertThat(
                                context.getBean(CastyProperties.class).limits())
                        .containsEntry("sms", new CastyProperties.Limit(null, 5, Duration.ofMinutes(1))));
    }

    @Test
    void anInvalidOverrideOfALimitFailsStartup() {
        assertRejected(
                contexts.withPropertyValues("casty.limits.mail.concurrent=0"),
                "casty.limits.mail",
                "concurrent of the limit mail must be positive");
        assertRejected(contexts.withPropertyValues("casty.limits.mail.starts=-1"), "starts of the limit mail");
        assertRejected(contexts.withPropertyValues("casty.limits.mail.per=0s"), "per of the limit mail");
    }

    @Test
    void anInvalidNumberOfKeyedReplicasFailsStartup() {
        assertRejected(
                contexts.withPropertyValues("casty.cluster.enabled=true", "casty.cluster.keyed-replicas=8"),
                "casty.cluster.keyed-replicas",
                "must be between 2 and 7");
    }

    @Test
    void theZoneReachesTheClusterAndAnEmptyOneMeansNone() {
        assertThat(zoneOf("casty.cluster.zone=eu-west-1a")).contains("eu-west-1a");
        assertThat(zoneOf("casty.cluster.zone=${UNSET_ZONE_OF_THIS_TEST:}")).isEmpty();
    }

    private Optional<String> zoneOf(String property) {
        var config = new AtomicReference<ClusterConfig>();
        contexts.withPropertyValues(
                        "casty.strict=true",
                        "casty.cluster.enabled=true",
                        "casty.cluster.network=local",
                        "casty.cluster.port=0",
                        property)
                .withBean(ClusterCustomizer.class, () -> settings -> config.set(settings.build()))
                .run(context -> assertThat(context).hasNotFailed());
        return config.get().zone();
    }

    @Test
    void anInvalidZoneFailsStartup() {
        assertRejected(
                contexts.withPropertyValues(
                        "casty.cluster.enabled=true", "casty.cluster.zone=${UNSET_ZONE_OF_THIS_TEST}"),
                "casty.cluster.zone",
                "must have 1 to 63 letters");
    }

    @Test
    void aSwitchThatAotHasFrozenFailsStartup() {
        assertRejected(atRunTime("casty.cluster.enabled=true"), "casty.cluster.enabled", "Spring AOT");
        assertRejected(atRunTime("casty.postgres.enabled=true"), "casty.postgres.enabled", "Spring AOT");
    }

    @Test
    void aDashboardThatCannotBeServedFailsStartup() {
        var dashboard = contexts.withPropertyValues("casty.dashboard.enabled=true");

        assertRejected(dashboard.withPropertyValues("casty.dashboard.path=casty/"), "must start with a slash");
        assertRejected(
                dashboard.withClassLoader(new FilteredClassLoader("org.springframework.web")), "Spring MVC or WebFlux");
    }

    @Test
    void repairsWithoutAValidOperatorFailStartup() {
        var repairs = contexts.withPropertyValues("casty.repair.enabled=true");

        assertRejected(repairs, "Repairs need an operator");
        assertRejected(repairs.withPropertyValues("casty.repair.tokens.ada=short"), "tokens.ada", "at least 16");
        assertRejected(repairs.withPropertyValues("casty.repair.tokens.ada=${A_MISSING_VARIABLE}"), "placeholder");
    }

    @Test
    void repairsNeedTheDashboardOrTheEndpoint() {
        var web = new WebApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        CastyAutoConfiguration.class, dev.casty.spring.EndpointAutoConfiguration.class))
                .withPropertyValues("casty.repair.enabled=true", "casty.repair.users=grace");

        web.run(context -> assertThat(context).getFailure().hasStackTraceContaining("Nothing serves repairs"));
        web.withPropertyValues("management.endpoints.web.exposure.include=castyrepair")
                .run(context -> assertThat(context).hasSingleBean(RepairEndpoint.class));
    }

    @Test
    void operatorsAloneDoNotEnableRepairs() {
        var disabled = new CastyProperties.Repair(false, Map.of(), List.of("grace"));

        assertThat(RepairOperators.of(disabled)).isSameAs(Operators.none());
    }

    @Test
    void theApplicationsOwnDashboardBeanIsNotMistakenForTheStarters() {
        contexts.withBean("castyDashboard", String.class, () -> "own")
                .run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void unusedSettingsAreLoggedAsWarnings(CapturedOutput log) {
        contexts.withPropertyValues("casty.jornal=states", "casty.postgres.schema=shop", "casty.dashboard.enabled=true")
                .withBean(ClusterCustomizer.class, () -> settings -> {})
                .withBean(ActorSystem.class, ActorSystem::create)
                .withPropertyValues("casty.name=shop")
                .run(context -> assertThat(log.getAll())
                        .contains(
                                "unknown properties [casty.jornal]",
                                "casty.postgres.* properties have no effect",
                                "runs without a web server",
                                "ClusterCustomizer beans are not called",
                                "doesn't apply [casty.name]"));
    }

    @Test
    void anEmptyPropertyIsNotBlamedOnlyOnItsSpelling(CapturedOutput log) {
        contexts.withPropertyValues("casty.journal=")
                .run(context -> assertThat(log.getAll()).contains("[casty.journal]", "with an empty value"));
    }

    @Test
    void theTextOfThePropertiesHasNoPassword() {
        contexts.withPropertyValues("casty.postgres.url=jdbc:postgresql:shop?password=secret")
                .run(context -> assertThat(
                                context.getBean(CastyProperties.class).toString())
                        .doesNotContain("secret"));
    }

    private static ApplicationContextRunner withHealth(ApplicationContextRunner runner) {
        return runner.withConfiguration(AutoConfigurations.of(
                ApplicationAvailabilityAutoConfiguration.class,
                AvailabilityProbesAutoConfiguration.class,
                EndpointAutoConfiguration.class,
                HealthContributorRegistryAutoConfiguration.class,
                HealthEndpointAutoConfiguration.class,
                HealthAutoConfiguration.class));
    }

    @Test
    void theLivenessProbeFailsWhenTheSystemNeedsARestart() {
        withHealth(contexts).run(context -> {
            AvailabilityChangeEvent.publish(context, LivenessState.CORRECT);
            var health = context.getBean(HealthEndpoint.class);
            assertThat(health.healthForPath("liveness").getStatus()).isEqualTo(Status.UP);

            context.getBean(ActorSystem.class).close();

            assertThat(health.healthForPath("liveness").getStatus()).isEqualTo(Status.DOWN);
        });
    }

    @Test
    void theProbeGroupsNameNoIndicatorThatIsMissing() {
        withHealth(new ApplicationContextRunner())
                .run(context -> assertThat(context).hasSingleBean(HealthEndpoint.class));
        withHealth(contexts)
                .withPropertyValues("management.health.casty.enabled=false")
                .run(context -> assertThat(context).hasSingleBean(HealthEndpoint.class));
    }

    @Test
    void theApplicationsOwnCastyContributorCountsForReadiness() {
        withHealth(contexts)
                .withBean(
                        "castyHealthContributor",
                        HealthIndicator.class,
                        () -> () -> Health.down().build())
                .run(context -> {
                    AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);

                    assertThat(context.getBean(HealthEndpoint.class)
                                    .healthForPath("readiness")
                                    .getStatus())
                            .isEqualTo(Status.DOWN);
                });
    }

    @Test
    void theApplicationsOwnProbeGroupTakesPrecedence() {
        var include = "management.endpoint.health.group.readiness.include";

        withHealth(contexts)
                .withPropertyValues(include + "=readinessState")
                .run(context -> assertThat(context.getEnvironment().getProperty(include))
                        .isEqualTo("readinessState"));
    }
}
