package dev.casty.spring.injection;

import dev.casty.Provider;
import dev.casty.Requirement;
import dev.casty.spi.ActorConstructor;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.annotation.BeanFactoryAnnotationUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.ResolvableType;

/**
 * Supplies beans to actors. A constructor is normally served by a {@link ConstructorInjector}. The lookup by type and
 * name in this class serves the constructors that Spring can't see.
 */
public final class BeanProvider implements Provider {
    private static final Logger LOG = LoggerFactory.getLogger(BeanProvider.class);

    private final ConfigurableListableBeanFactory beans;

    public BeanProvider(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    @Override
    public Provider forConstructor(ActorConstructor signature) {
        try {
            var constructor = signature
                    .actorClass()
                    .getDeclaredConstructor(signature.parameterTypes().toArray(Class<?>[]::new));
            return new ConstructorInjector(beans, constructor, signature.parameterNames());
        } catch (NoSuchMethodException _) {
            LOG.warn(
                    "The constructor {} is not available to Spring. Its parameters are injected by type and by the name"
                            + " in @Provided only; @Qualifier and @Value have no effect."
                            + " Name the beans in @Provided",
                    signature);
            return this;
        }
    }

    @Override
    public @Nullable Object provide(Requirement<?> requirement) {
        var type = ResolvableType.forType(requirement.type());
        if (requirement.name().isEmpty()) {
            return beans.getBeanProvider(type).getIfAvailable();
        }
        if (beans.containsBean(requirement.name()) && beans.isTypeMatch(requirement.name(), type)) {
            return beans.getBean(requirement.name());
        }
        try {
            return BeanFactoryAnnotationUtils.qualifiedBeanOfType(beans, requirement.rawType(), requirement.name());
        } catch (NoSuchBeanDefinitionException _) {
            return null;
        }
    }

    @Override
    public boolean has(Requirement<?> requirement) {
        return beans.getBeanNamesForType(ResolvableType.forType(requirement.type()), true, false).length > 0;
    }

    @Override
    public Optional<String> explainMissing(Requirement<?> requirement) {
        return Optional.of(ConstructorInjector.NO_BEAN);
    }

    @Override
    public String toString() {
        return "the application context";
    }
}
