package dev.casty.spring;

import dev.casty.ActorSystem;
import dev.casty.cluster.ClusterSystem;
import dev.casty.journal.Journal;
import dev.casty.spring.injection.PoolBeans;
import dev.casty.spring.lifecycle.CallerDestruction;
import dev.casty.spring.lifecycle.SystemLifecycle;
import dev.casty.spring.lifecycle.ThreadPoolDrain;
import dev.casty.spring.lifecycle.VirtualThreadDrain;
import dev.casty.spring.testcontext.CachedContextEvictor;
import dev.casty.telemetry.SystemListener;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Auto-configuration for the {@link ActorSystem} bean, which is a {@link ClusterSystem} if
 * {@code casty.cluster.enabled} is true. It backs off if the application defines its own {@code ActorSystem}.
 *
 * <p>Actor constructor parameters annotated with {@code @Provided} are autowired like those of a bean. A
 * {@link Journal} bean takes precedence over the {@code casty.journal} property, and all {@link SystemListener} beans
 * are registered before the system starts.
 *
 * <p>The system starts when its bean is created, but holds back reminders, pending deliveries and shard ownership until
 * the context has been refreshed. On shutdown, it is closed after web requests and scheduled and asynchronous tasks
 * have finished. The beans that call actors are destroyed before that, and the beans that actors use afterward.
 *
 * @see SystemCustomizer
 * @see ClusterCustomizer
 * @since 0.1.0
 */
@AutoConfiguration
@EnableConfigurationProperties(CastyProperties.class)
public final class CastyAutoConfiguration {
    private static final String CLUSTERING = "casty.cluster.enabled";

    CastyAutoConfiguration() {}

    @Bean
    static ConfigurationCheck castyConfigurationCheck(
            CastyProperties properties, ConfigurableApplicationContext context) {
        return new ConfigurationCheck(properties, context);
    }

    @Bean
    static PoolBeans castyPoolBeans() {
        return new PoolBeans();
    }

    @Bean
    static CachedContextEvictor castyExclusiveResources() {
        return new CachedContextEvictor();
    }

    @Bean
    @DependsOn("castyConfigurationCheck")
    static SystemFactory castySystemFactory(
            CastyProperties properties, ConfigurableApplicationContext context, CachedContextEvictor evictor) {
        return new SystemFactory(properties, context.getBeanFactory(), evictor);
    }

    @Bean
    @DependsOn("castyConfigurationCheck")
    static SystemLifecycle castyLifecycle(ActorSystem system, ConfigurableApplicationContext context) {
        return new SystemLifecycle(system, context);
    }

    @Bean
    static CallerDestruction castyCallerDestruction(
            CastyProperties properties, ConfigurableApplicationContext context) {
        return new CallerDestruction(context, properties.destroyCallersFirst());
    }

    @Bean
    static ThreadPoolDrain castyThreadPoolDrain(ConfigurableApplicationContext context) {
        return new ThreadPoolDrain(context);
    }

    @Bean
    static VirtualThreadDrain castyVirtualThreadDrain(ConfigurableApplicationContext context) {
        return new VirtualThreadDrain(context);
    }

    @Bean
    static StartupReport castyStartupReport(
            ActorSystem system,
            SystemFactory factory,
            CastyProperties properties,
            ConfigurableApplicationContext context) {
        return new StartupReport(system, factory, properties, context);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnBooleanProperty(name = CLUSTERING, havingValue = false, matchIfMissing = true)
    @ConditionalOnMissingBean(ActorSystem.class)
    static class Alone {
        @Bean
        ActorSystem actorSystem(SystemFactory factory, ObjectProvider<Journal> journal) {
            return factory.startLocal(journal.getIfAvailable());
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnBooleanProperty(CLUSTERING)
    @ConditionalOnMissingBean(ActorSystem.class)
    static class InCluster {
        @Bean
        ClusterSystem actorSystem(SystemFactory factory, ObjectProvider<Journal> journal) {
            return factory.startNode(journal.getIfAvailable());
        }
    }

    /** Applies if neither of the two above does. Otherwise the first bean that needs the system would report a missing bean. */
    @Configuration(proxyBeanMethods = false)
    @Conditional(NeitherTrueNorFalse.class)
    @ConditionalOnMissingBean(ActorSystem.class)
    static class Undecided {
        @Bean
        ClusterSystem actorSystem(Environment environment) {
            throw new InvalidConfigurationPropertyValueException(
                    CLUSTERING,
                    environment.getProperty(CLUSTERING),
                    "The value must be true or false, without quotes or whitespace");
        }
    }

    static final class NeitherTrueNorFalse implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            var value = context.getEnvironment().getProperty(CLUSTERING, "false");
            return !value.equalsIgnoreCase("true") && !value.equalsIgnoreCase("false");
        }
    }
}
