package dev.casty.spring.actuator;

import java.util.HashMap;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * Adds Casty's health indicators to the readiness and liveness groups, unless the application defines those groups
 * itself. It checks for the indicators' beans, because a group that names a missing indicator fails startup.
 */
public final class ProbeGroups implements BeanFactoryPostProcessor {
    private final ConfigurableEnvironment environment;

    public ProbeGroups(ConfigurableEnvironment environment) {
        this.environment = environment;
    }

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        if (!environment.getProperty("management.endpoint.health.probes.enabled", Boolean.class, true)) {
            return;
        }
        var defaults = new HashMap<String, Object>();
        if (has(beans, "readinessState") && has(beans, "casty")) {
            defaults.put("management.endpoint.health.group.readiness.include", "readinessState,casty");
        }
        if (has(beans, "livenessState") && has(beans, "castyLiveness")) {
            defaults.put("management.endpoint.health.group.liveness.include", "livenessState,castyLiveness");
        }
        environment.getPropertySources().addLast(new MapPropertySource("casty", defaults));
    }

    private static boolean has(ConfigurableListableBeanFactory beans, String indicator) {
        return beans.containsBeanDefinition(indicator + "HealthIndicator")
                || beans.containsBeanDefinition(indicator + "HealthContributor");
    }
}
