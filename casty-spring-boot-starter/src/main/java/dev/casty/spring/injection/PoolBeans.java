package dev.casty.spring.injection;

import dev.casty.ActorSystem;
import dev.casty.spi.PoolType;
import java.util.Objects;
import org.springframework.beans.factory.aot.BeanRegistrationAotProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;

/**
 * Registers the generated class of each {@code @Pool} as a bean. The beans are lazy, so that only a process that uses a
 * pool needs its dependencies, and they yield to a bean of the application.
 */
public final class PoolBeans implements BeanDefinitionRegistryPostProcessor {
    @Override
    public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
        if (registry instanceof ConfigurableListableBeanFactory beans) {
            for (var type : ActorIndex.pools(beans.getBeanClassLoader())) {
                var pool = Objects.requireNonNull(type.pool(), "pool");
                registry.registerBeanDefinition(pool.poolClass().getName(), definitionOf(pool, beans));
            }
        }
    }

    private static <P> RootBeanDefinition definitionOf(PoolType<P> pool, ConfigurableListableBeanFactory beans) {
        var definition = new RootBeanDefinition(pool.poolClass(), () -> pool.of(beans.getBean(ActorSystem.class)));
        definition.setLazyInit(true);
        definition.setFallback(true);
        // Spring AOT can't generate code for a supplier, so this class registers the bean again at run time.
        definition.setAttribute(BeanRegistrationAotProcessor.IGNORE_REGISTRATION_ATTRIBUTE, true);
        return definition;
    }
}
