package dev.casty.spring;

import dev.casty.annotation.Projection;
import dev.casty.spring.database.ProjectionLifecycle;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

/**
 * Starts every bean that is annotated with {@link Projection}. Its handlers run in transactions of the application's
 * transaction manager, so they can use {@code JdbcClient}, {@code JdbcTemplate} or JPA.
 *
 * @since 0.1.0
 */
@AutoConfiguration
public final class ProjectionAutoConfiguration {
    ProjectionAutoConfiguration() {}

    @Bean
    ProjectionLifecycle castyProjectionLifecycle(ConfigurableApplicationContext context) {
        return new ProjectionLifecycle(context);
    }
}
