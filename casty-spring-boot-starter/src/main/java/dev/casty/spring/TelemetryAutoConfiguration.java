package dev.casty.spring;

import dev.casty.ActorSystem;
import dev.casty.micrometer.CastyMetrics;
import dev.casty.opentelemetry.CastyTracing;
import io.micrometer.core.instrument.MeterRegistry;
import io.opentelemetry.api.OpenTelemetry;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Auto-configuration for metrics and tracing. If {@code casty-micrometer} is on the class path, Casty's meters are
 * bound to every meter registry. If {@code casty-opentelemetry} is on the class path and there is an
 * {@code OpenTelemetry} bean, messages are traced and the trace ids are added to the logging MDC.
 *
 * @since 0.1.0
 */
@AutoConfiguration(
        after = CastyAutoConfiguration.class,
        afterName = {
            "org.springframework.boot.micrometer.metrics.autoconfigure.CompositeMeterRegistryAutoConfiguration",
            "org.springframework.boot.opentelemetry.autoconfigure.OpenTelemetrySdkAutoConfiguration",
            // Spring Boot 3.5
            "org.springframework.boot.actuate.autoconfigure.metrics.CompositeMeterRegistryAutoConfiguration",
            "org.springframework.boot.actuate.autoconfigure.opentelemetry.OpenTelemetryAutoConfiguration"
        })
public final class TelemetryAutoConfiguration {
    TelemetryAutoConfiguration() {}

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass({CastyMetrics.class, MeterRegistry.class})
    static class Metrics {
        /** Spring Boot binds every {@code MeterBinder} bean to each registry. */
        @Bean
        @ConditionalOnBean(ActorSystem.class)
        @ConditionalOnMissingBean
        CastyMetrics castyMetrics(ActorSystem system) {
            return new CastyMetrics(system);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass({CastyTracing.class, OpenTelemetry.class})
    static class Tracing {
        /** Registered with the system at startup, like every {@code SystemListener} bean. */
        @Bean
        @ConditionalOnBean(OpenTelemetry.class)
        @ConditionalOnMissingBean
        CastyTracing castyTracing(OpenTelemetry openTelemetry) {
            return CastyTracing.of(openTelemetry).withLogContext();
        }
    }
}
