package dev.casty.spring;

import dev.casty.ActorSystem;
import dev.casty.spring.actuator.HealthReport;
import dev.casty.spring.actuator.ProbeGroups;
import org.springframework.boot.actuate.autoconfigure.health.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * The counterpart of {@link HealthAutoConfiguration} for Spring Boot 3.5, whose health API is in other packages.
 *
 * <p>Maven can't put two versions of the actuator on one class path, so this class is compiled against the signatures
 * in this source folder, which are not packaged. The application in {@code src/it} checks it against Boot 3.5 itself.
 */
@AutoConfiguration(after = CastyAutoConfiguration.class)
@ConditionalOnClass(HealthIndicator.class)
@ConditionalOnBean(ActorSystem.class)
@ConditionalOnEnabledHealthIndicator("casty")
final class Boot3HealthAutoConfiguration {
    Boot3HealthAutoConfiguration() {}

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
