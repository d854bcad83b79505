package dev.casty.spring;

import dev.casty.ActorSystem;
import dev.casty.spring.actuator.HealthReport;
import dev.casty.spring.actuator.ProbeGroups;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Auto-configuration for the health indicators that report {@link ActorSystem#health()}. {@code casty} is part of the
 * readiness group. It is {@code UP} if the system is ready, {@code OUT_OF_SERVICE} if it is live but not ready, and
 * {@code DOWN} otherwise, and its {@code reasons} detail lists any problems and warnings. {@code castyLiveness} is part
 * of the liveness group, and is {@code DOWN} only if the process must be restarted.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = CastyAutoConfiguration.class)
@ConditionalOnClass(HealthIndicator.class)
@ConditionalOnBean(ActorSystem.class)
@ConditionalOnEnabledHealthIndicator("casty")
public final class HealthAutoConfiguration {
    HealthAutoConfiguration() {}

    @Bean
    static ProbeGroups castyProbeGroups(ConfigurableEnvironment environment) {
        return new ProbeGroups(environment);
    }

    @Bean
    @ConditionalOnMissingBean(name = {"castyHealthIndicator", "castyHealthContributor"})
    HealthIndicator castyHealthIndicator(ActorSystem system) {
        return () -> toHealth(HealthReport.readiness(system.health()));
    }

    @Bean
    @ConditionalOnMissingBean(name = "castyLivenessHealthIndicator")
    HealthIndicator castyLivenessHealthIndicator(ActorSystem system) {
        return () -> toHealth(HealthReport.liveness(system.health()));
    }

    private static Health toHealth(HealthReport report) {
        return Health.status(report.status()).withDetails(report.details()).build();
    }
}
