package dev.casty.spring;

import dev.casty.postgres.PostgresOutbox;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.ConnectionHolder;

/**
 * Auto-configuration for the {@link TransactionalOutbox} bean and its meters. It applies if
 * {@code casty.postgres.outbox} is true.
 *
 * @since 0.1.0
 */
@AutoConfiguration
@ConditionalOnBooleanProperty(OutboxAutoConfiguration.PROPERTY)
public final class OutboxAutoConfiguration {
    static final String PROPERTY = "casty.postgres.outbox";

    OutboxAutoConfiguration() {}

    static InvalidConfigurationPropertyValueException needs(String requirement) {
        return new InvalidConfigurationPropertyValueException(PROPERTY, true, "The outbox needs " + requirement);
    }

    /** Runs before a bean that injects the outbox fails with a less helpful error. */
    @Bean
    static BeanFactoryPostProcessor castyOutboxCheck() {
        return beans -> {
            if (!beans.containsBeanDefinition("castyOutbox")) {
                throw needs("the dependencies dev.casty:casty-postgres and org.springframework:spring-jdbc");
            }
        };
    }

    @ConditionalOnClass({PostgresOutbox.class, ConnectionHolder.class})
    static class WithJdbc {
        @Bean
        OutboxLifecycle castyOutboxLifecycle(ConfigurableApplicationContext context) {
            return new OutboxLifecycle(context);
        }

        @Bean
        TransactionalOutbox castyOutbox(OutboxLifecycle lifecycle, DataSource dataSource) {
            return new TransactionalOutbox(lifecycle::outbox, dataSource);
        }
    }

    @ConditionalOnClass({PostgresOutbox.class, MeterBinder.class})
    static class WithMeters {
        @Bean
        MeterBinder castyOutboxMeters(OutboxLifecycle lifecycle) {
            return registry -> {
                Gauge.builder("casty.outbox.pending", () -> lifecycle.measure(PostgresOutbox::pendingMessages))
                        .description("Committed messages in the outbox table")
                        .register(registry);
                Gauge.builder("casty.outbox.unreadable", () -> lifecycle.measure(PostgresOutbox::unreadableMessages))
                        .description("Messages in the outbox table that the application can't read")
                        .register(registry);
                TimeGauge.builder(
                                "casty.outbox.oldest",
                                () -> lifecycle.measure(outbox ->
                                        (double) outbox.oldestMessageAge().toMillis()),
                                TimeUnit.MILLISECONDS)
                        .description("Age of the oldest message in the outbox table")
                        .register(registry);
            };
        }
    }
}
