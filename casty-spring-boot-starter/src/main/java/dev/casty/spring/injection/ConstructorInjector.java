package dev.casty.spring.injection;

import dev.casty.Provider;
import dev.casty.Requirement;
import dev.casty.annotation.Provided;
import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.NoUniqueBeanDefinitionException;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DependencyDescriptor;
import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.MergedAnnotations;

/** Resolves the {@code @Provided} parameters of one constructor with the bean factory's own autowiring. */
final class ConstructorInjector implements Provider {
    static final String NO_BEAN = "the application context has no matching bean. Define one, or declare the parameter"
            + " as Optional or @Nullable";

    private final ConfigurableListableBeanFactory beans;
    private final Constructor<?> constructor;
    private final List<String> names;

    /** The parameters that are known to be resolvable, because {@link #has} is called for every spawn. */
    private final Set<String> resolvable = ConcurrentHashMap.newKeySet();

    ConstructorInjector(ConfigurableListableBeanFactory beans, Constructor<?> constructor, List<String> names) {
        this.beans = beans;
        this.constructor = constructor;
        this.names = names;
    }

    @Override
    public @Nullable Object provide(Requirement<?> requirement) {
        if (namesBean(requirement)) {
            return beans.getBean(requirement.name());
        }
        try {
            var descriptor = new DependencyDescriptor(parameterOf(requirement), !requirement.optional());
            var resolved = beans.resolveDependency(descriptor, null);
            return requirement.rawType() != Optional.class && resolved instanceof Optional<?> optional
                    ? optional.orElse(null)
                    : resolved;
        } catch (NoUniqueBeanDefinitionException ambiguous) {
            throw ambiguous;
        } catch (NoSuchBeanDefinitionException missing) {
            return null; // a later provider may supply it
        }
    }

    @Override
    public boolean has(Requirement<?> requirement) {
        if (resolvable.contains(requirement.parameter())) {
            return true;
        }
        boolean has = explainMissing(requirement).isEmpty();
        if (has) {
            resolvable.add(requirement.parameter());
        }
        return has;
    }

    /** Resolves the parameter without creating the bean, which may itself depend on the actor system. */
    @Override
    public Optional<String> explainMissing(Requirement<?> requirement) {
        var parameter = parameterOf(requirement);
        if (namesBean(requirement) || mayCreateBeans(requirement, parameter)) {
            return Optional.empty();
        }
        try {
            return beans.resolveDependency(new DryRun(parameter), null) == null
                    ? Optional.of(NO_BEAN)
                    : Optional.empty();
        } catch (DryRun.Found found) {
            return Optional.empty();
        } catch (NoUniqueBeanDefinitionException e) {
            return Optional.of("several beans match (" + e.getMessage() + "). Add a @Qualifier, name the parameter"
                    + " after one of the beans, or mark one as @Primary");
        } catch (NoSuchBeanDefinitionException _) {
            var qualifiers = springAnnotations(requirement);
            return Optional.of(qualifiers.isEmpty() ? NO_BEAN : NO_BEAN + ". Its annotations are " + qualifiers);
        } catch (BeansException | IllegalArgumentException e) {
            return Optional.of("Spring can't resolve it: " + e.getMessage());
        }
    }

    private MethodParameter parameterOf(Requirement<?> requirement) {
        return ActorParameter.of(constructor, names, requirement.parameter(), requirement.name());
    }

    /** In {@code @Provided("name")}, a bean name takes precedence over qualifiers, as in {@code @Resource}. */
    private boolean namesBean(Requirement<?> requirement) {
        return !requirement.name().isEmpty()
                && springAnnotations(requirement).isEmpty()
                && beans.containsBean(requirement.name())
                && beans.isTypeMatch(requirement.name(), ResolvableType.forType(requirement.type()));
    }

    private List<Annotation> springAnnotations(Requirement<?> requirement) {
        return Stream.of(constructor.getParameterAnnotations()[names.indexOf(requirement.parameter())])
                .filter(each -> !(each instanceof Provided))
                .toList();
    }

    /** Collections and expressions can't be resolved without creating beans, so they aren't checked in advance. */
    private static boolean mayCreateBeans(Requirement<?> requirement, MethodParameter parameter) {
        var value = MergedAnnotations.from(parameter.getParameterAnnotations()).get(Value.class);
        return value.isPresent()
                ? value.getString("value").contains("#{")
                : EmptyCollections.isCollection(requirement.rawType());
    }

    @Override
    public String toString() {
        return "the application context";
    }

    /** A descriptor that ends the resolution as soon as Spring has selected a bean that doesn't exist yet. */
    private final class DryRun extends DependencyDescriptor {
        private static final long serialVersionUID = 1;

        DryRun(MethodParameter parameter) {
            super(parameter, true);
        }

        /** Spring also calls this for each existing candidate before it selects one. */
        @Override
        public Object resolveCandidate(String beanName, Class<?> requiredType, BeanFactory factory) {
            if (beans.containsSingleton(beanName)) {
                return super.resolveCandidate(beanName, requiredType, factory);
            }
            throw new Found();
        }

        private static final class Found extends RuntimeException {
            private static final long serialVersionUID = 1;

            Found() {
                super(null, null, false, false);
            }
        }
    }
}
