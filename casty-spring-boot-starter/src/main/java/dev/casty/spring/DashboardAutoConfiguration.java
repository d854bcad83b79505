package dev.casty.spring;

import dev.casty.ActorSystem;
import dev.casty.dashboard.DashboardPages;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/**
 * Auto-configuration that serves the dashboard from a Spring MVC or WebFlux application, at
 * {@code casty.dashboard.path} ({@code /casty} by default). It applies if {@code casty-dashboard} is on the class path
 * and {@code casty.dashboard.enabled} is true.
 *
 * <p>Only the application's own security protects the dashboard, and <b>anyone who can call its path can read actor
 * state</b>. Repairs are accepted only from the operators in {@code casty.repair.*}.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = CastyAutoConfiguration.class)
@ConditionalOnClass(DashboardPages.class)
@ConditionalOnWebApplication
@ConditionalOnBean(ActorSystem.class)
@ConditionalOnBooleanProperty("casty.dashboard.enabled")
@Import({ServletDashboard.class, ReactiveDashboard.class})
public final class DashboardAutoConfiguration {
    DashboardAutoConfiguration() {}

    @Bean
    @ConditionalOnMissingBean
    DashboardPages castyDashboardPages(ActorSystem system, CastyProperties properties) {
        return DashboardPages.of(system, RepairOperators.of(properties.repair()));
    }
}
