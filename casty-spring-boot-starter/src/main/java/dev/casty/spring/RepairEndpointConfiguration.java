package dev.casty.spring;

import dev.casty.ActorSystem;
import dev.casty.dashboard.DashboardPages;
import dev.casty.spring.actuator.RepairEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;

/** Creates the {@link RepairEndpoint}. If the dashboard is served too, both share one list of repairs. */
@ConditionalOnClass(DashboardPages.class)
@ConditionalOnWebApplication
final class RepairEndpointConfiguration {
    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnAvailableEndpoint(endpoint = RepairEndpoint.class)
    DashboardPages castyRepairApi(ActorSystem system, CastyProperties properties) {
        return DashboardPages.repairsOnly(system, RepairOperators.of(properties.repair()));
    }

    @Bean
    @ConditionalOnAvailableEndpoint
    RepairEndpoint castyRepairEndpoint(DashboardPages api) {
        return new RepairEndpoint(api);
    }
}
