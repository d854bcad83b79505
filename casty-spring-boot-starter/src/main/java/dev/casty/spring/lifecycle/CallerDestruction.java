package dev.casty.spring.lifecycle;

import dev.casty.ActorSystem;
import dev.casty.spring.injection.ActorIndex;
import dev.casty.telemetry.SystemListener;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

/**
 * Destroys the application's beans whose {@code @PreDestroy} methods may call actors before the system closes. All other
 * beans are destroyed afterward, because an actor may reach them in ways that no constructor shows, such as an event.
 *
 * <p>Closing the system in Spring's own order of destruction would be simpler, but by then connection factories have
 * stopped, and the beans that handlers use may be gone. For the same reason, a bean is left for later if an actor may
 * use it, directly or through another bean.
 */
public final class CallerDestruction extends ShutdownStep {
    private static final int MAX_NESTING = 3;

    private final boolean isEnabled;

    public CallerDestruction(ConfigurableApplicationContext context, boolean isEnabled) {
        // Before the outbox stops relaying, because such a method may use it too.
        super(context, SystemLifecycle.PHASE + 2);
        this.isEnabled = isEnabled;
    }

    /** Stays on the closing thread, because Spring puts no time limit on destruction either. */
    @Override
    public void stop(Runnable callback) {
        stop();
        callback.run();
    }

    @Override
    protected void shutDown() {
        if (!isEnabled || !(context.getBeanFactory() instanceof DefaultListableBeanFactory beans)) {
            return;
        }
        var callers =
                withDependents(beans, List.of(beans.getBeanNamesForType(ActorSystem.class, false, false))).stream()
                        .filter(name -> hasOwnDestroyMethod(beans, name) && mayCallActors(beans, name))
                        .toList();
        if (callers.isEmpty()) {
            return;
        }
        var parameterTypes = actorParameterTypes();
        var unused = callers.stream()
                .filter(name -> withDependents(beans, List.of(name)).stream()
                        .noneMatch(each -> isStillNeeded(beans, each, parameterTypes)))
                .toList();
        destroy(beans, withDependents(beans, unused));
    }

    private static Set<String> withDependents(DefaultListableBeanFactory beans, List<String> names) {
        var all = new LinkedHashSet<String>();
        var next = new ArrayDeque<>(names);
        while (!next.isEmpty()) {
            var name = next.remove();
            if (all.add(name)) {
                next.addAll(List.of(beans.getDependentBeans(name)));
            }
        }
        return all;
    }

    /** The beans of Spring and of the starter ask no actor when they are destroyed, and some observe the shutdown. */
    private static boolean hasOwnDestroyMethod(DefaultListableBeanFactory beans, String name) {
        var bean = beans.getSingleton(name);
        if (bean == null
                || !beans.containsBeanDefinition(name)
                || name.startsWith("casty")
                || bean.getClass().getName().startsWith("org.springframework.")) {
            return false;
        }
        return bean instanceof DisposableBean
                || bean instanceof AutoCloseable
                || (beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition
                        && (!definition.getExternallyManagedDestroyMethods().isEmpty()
                                || namesDestroyMethod(definition)));
    }

    private static boolean mayCallActors(DefaultListableBeanFactory beans, String name) {
        var methods = new HashSet<>(List.of("destroy", "close", "shutdown"));
        if (beans.getMergedBeanDefinition(name) instanceof RootBeanDefinition definition) {
            // A private method is qualified by its class.
            definition
                    .getExternallyManagedDestroyMethods()
                    .forEach(each -> methods.add(each.substring(each.lastIndexOf('.') + 1)));
            Stream.ofNullable(definition.getDestroyMethodNames())
                    .flatMap(Arrays::stream)
                    .forEach(methods::add);
        }
        var beanClasses = Stream.of(beans.getSingletonNames())
                .flatMap(each -> Stream.ofNullable(beans.getSingleton(each)))
                .<Class<?>>map(ClassUtils::getUserClass)
                .toList();
        var type = ClassUtils.getUserClass(Objects.requireNonNull(beans.getSingleton(name), name));
        return new CallGraph(beanClasses).mayReachActors(type, methods);
    }

    private static boolean namesDestroyMethod(RootBeanDefinition definition) {
        var method = definition.getDestroyMethodName();
        return method != null && !method.isEmpty() && !method.equals(RootBeanDefinition.INFER_METHOD);
    }

    private static boolean isStillNeeded(DefaultListableBeanFactory beans, String name, Set<Class<?>> parameterTypes) {
        var bean = beans.getSingleton(name);
        var type = beans.containsBean(name) ? beans.getType(name, false) : null;
        return bean instanceof ActorSystem
                || bean instanceof SystemListener
                || (bean instanceof Lifecycle lifecycle && lifecycle.isRunning())
                || (type != null && parameterTypes.stream().anyMatch(each -> each.isAssignableFrom(type)));
    }

    /** Includes the parameters that a spec supplies, because a bean may pass itself to an actor. */
    private Set<Class<?>> actorParameterTypes() {
        // A class that can't be loaded has no running actors.
        return ActorIndex.types(context.getClassLoader(), (name, cause) -> {}).stream()
                .flatMap(type -> Arrays.stream(type.actorClass().getDeclaredConstructors()))
                .flatMap(constructor -> Arrays.stream(constructor.getGenericParameterTypes()))
                .flatMap(type -> classesIn(ResolvableType.forType(type), 0))
                .filter(each -> each != Object.class)
                .collect(Collectors.toSet());
    }

    private static Stream<Class<?>> classesIn(ResolvableType type, int depth) {
        // The bound of a type variable may refer to that variable.
        var parts = depth == MAX_NESTING
                ? Stream.<ResolvableType>empty()
                : type.isArray() ? Stream.of(type.getComponentType()) : Stream.of(type.getGenerics());
        return Stream.concat(Stream.of(type.toClass()), parts.flatMap(each -> classesIn(each, depth + 1)));
    }

    /** The instances stay registered, because a later lookup, as of an event listener, would create new ones. */
    private static void destroy(DefaultListableBeanFactory beans, Set<String> names) {
        var instances = new LinkedHashMap<String, Object>();
        for (var name : beans.getSingletonNames()) {
            var bean = names.contains(name) ? beans.getSingleton(name) : null;
            if (bean != null) {
                instances.put(name, bean);
            }
        }
        instances.sequencedKeySet().reversed().forEach(beans::destroySingleton);
        instances.forEach((name, bean) -> {
            if (!beans.containsSingleton(name)) {
                beans.registerSingleton(name, bean);
            }
        });
    }
}
