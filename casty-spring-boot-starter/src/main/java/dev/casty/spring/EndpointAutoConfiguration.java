package dev.casty.spring;

import dev.casty.ActorSystem;
import dev.casty.spring.actuator.CastyEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/**
 * Auto-configuration for the actuator endpoint {@code /actuator/casty}, which must be exposed like any other. It
 * reports readiness, the number of actors of each class, long-running handlers and the state of the cluster, but no
 * actor state or message contents. With {@code casty-dashboard} on the class path, the endpoint
 * {@code /actuator/castyrepair} lists and repairs effects.
 *
 * @since 0.1.0
 */
@AutoConfiguration(after = {CastyAutoConfiguration.class, DashboardAutoConfiguration.class})
@ConditionalOnClass({Endpoint.class, ConditionalOnAvailableEndpoint.class})
@ConditionalOnBean(ActorSystem.class)
@Import(RepairEndpointConfiguration.class)
public final class EndpointAutoConfiguration {
    EndpointAutoConfiguration() {}

    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnAvailableEndpoint
    CastyEndpoint castyEndpoint(ActorSystem system) {
        return new CastyEndpoint(system);
    }
}
