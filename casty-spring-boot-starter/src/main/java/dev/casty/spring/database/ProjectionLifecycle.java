package dev.casty.spring.database;

import dev.casty.ActorSystem;
import dev.casty.annotation.Projection;
import dev.casty.spi.Projector;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/** Starts the projection beans once all beans exist. They wait for the system's background work, and stop with the system. */
public final class ProjectionLifecycle implements SmartInitializingSingleton {
    private final ConfigurableApplicationContext context;

    public ProjectionLifecycle(ConfigurableApplicationContext context) {
        this.context = context;
    }

    @Override
    public void afterSingletonsInstantiated() {
        for (var name : context.getBeanNamesForAnnotation(Projection.class)) {
            var projections = context.getBean(ActorSystem.class).projections();
            var projector = projectorOf(context.getBean(name));
            var transactions = ClassUtils.isPresent(
                            "org.springframework.jdbc.datasource.DataSourceUtils",
                            getClass().getClassLoader())
                    ? SpringTransactions.of(context)
                    : null;
            if (transactions == null) {
                projections.start(projector);
            } else {
                projections.start(projector, transactions);
            }
        }
    }

    private static Projector projectorOf(Object bean) {
        var type = ClassUtils.getUserClass(bean);
        var packagePrefix = type.getPackageName().isEmpty() ? "" : type.getPackageName() + ".";
        var name =
                packagePrefix + type.getName().substring(packagePrefix.length()).replace('$', '_') + "Projector";
        try {
            return (Projector) BeanUtils.instantiateClass(
                    ClassUtils.forName(name, type.getClassLoader()).getDeclaredConstructor(type), bean);
        } catch (ClassNotFoundException | NoSuchMethodException e) {
            throw new IllegalStateException(
                    "the projection " + type.getName() + " has no generated class " + name
                            + ". Compile it with casty-processor among the annotation processors",
                    e);
        }
    }
}
