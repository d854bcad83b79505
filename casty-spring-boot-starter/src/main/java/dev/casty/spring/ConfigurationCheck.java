package dev.casty.spring;

import dev.casty.journal.Journal;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.ClassUtils;

/**
 * Fails startup if a feature is enabled but can't take effect, and warns about settings that are unused. It compares
 * the properties with the beans at run time, because AOT processing evaluates conditions at build time.
 */
final class ConfigurationCheck implements InitializingBean {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigurationCheck.class);
    private static final String POSTGRES = "casty.postgres.enabled";
    private static final String DASHBOARD = "casty.dashboard.enabled";
    static final String REPAIR = "casty.repair.enabled";

    private final CastyProperties properties;
    private final ConfigurableApplicationContext context;
    private final UnknownProperties unknown;

    ConfigurationCheck(CastyProperties properties, ConfigurableApplicationContext context) {
        this.properties = properties;
        this.context = context;
        unknown = new UnknownProperties(properties, context.getEnvironment());
    }

    static InvalidConfigurationPropertyValueException notApplied(String property, boolean value) {
        return new InvalidConfigurationPropertyValueException(
                property,
                value,
                "The application's beans don't match this value. If the application was built with Spring AOT, set the"
                        + " property at build time too. Otherwise, write it as true or false, and don't exclude its"
                        + " auto-configuration");
    }

    /** Compares class names, because the classes can't be loaded without their web stack. */
    static boolean servesDashboard(ConfigurableApplicationContext context) {
        return context.containsBeanDefinition("dev.casty.spring.ServletDashboard")
                || context.containsBeanDefinition("dev.casty.spring.ReactiveDashboard");
    }

    @Override
    public void afterPropertiesSet() {
        checkSpelling();
        checkPostgres();
        checkDashboard();
        checkRepair();
        Stream.of("casty.cluster", "casty.postgres", "casty.dashboard", "casty.repair")
                .forEach(this::warnIfNeverEnabled);
        warnAboutUnusedCustomizers();
    }

    private void checkPostgres() {
        boolean enabled = properties.postgres().enabled();
        if (enabled) {
            requireModule(POSTGRES, "casty-postgres", "dev.casty.postgres.PostgresJournal");
        }
        boolean isConfigured = context.containsBeanDefinition("castyJournalDataSource");
        if (enabled ? !isConfigured && !hasBean(Journal.class) : isConfigured) {
            throw notApplied(POSTGRES, enabled);
        }
        if (properties.postgres().outbox() && isConfigured && !context.containsBeanDefinition("castyOutbox")) {
            throw notApplied(OutboxAutoConfiguration.PROPERTY, true);
        }
    }

    private void checkDashboard() {
        boolean isServed = servesDashboard(context);
        if (!properties.dashboard().enabled()) {
            if (isServed) {
                throw notApplied(DASHBOARD, false);
            }
            return;
        }
        requireModule(DASHBOARD, "casty-dashboard", "dev.casty.dashboard.DashboardPages");
        if (!isPresent("org.springframework.web.servlet.function.RouterFunction")
                && !isPresent("org.springframework.web.reactive.function.server.RouterFunction")) {
            throw new InvalidConfigurationPropertyValueException(
                    DASHBOARD, true, "The dashboard needs Spring MVC or WebFlux, and neither is on the class path");
        }
        var path = properties.dashboard().path();
        if (isServed) {
            LiteralValue.rejectPlaceholder("casty.dashboard.path", path);
        }
        if (!path.matches("(/[^/*?{}]+)*")) {
            throw new InvalidConfigurationPropertyValueException(
                    "casty.dashboard.path",
                    path,
                    "The path must start with a slash, and have no trailing slash or wildcard");
        }
        if (!isServed && isWebApplication()) {
            throw notApplied(DASHBOARD, true);
        } else if (!isServed) {
            // A test or a batch run of a web application shares its properties.
            LOG.warn("The dashboard is enabled but not served, because the application runs without a web server");
        }
    }

    private void checkRepair() {
        if (!properties.repair().enabled()) {
            return;
        }
        requireModule(REPAIR, "casty-dashboard", "dev.casty.dashboard.DashboardPages");
        RepairOperators.of(properties.repair());
        if (isWebApplication()
                && Stream.of("castyDashboardPages", "castyRepairApi").noneMatch(context::containsBeanDefinition)) {
            throw new InvalidConfigurationPropertyValueException(
                    REPAIR,
                    true,
                    "Nothing serves repairs. Set casty.dashboard.enabled, or expose the actuator endpoint castyrepair."
                            + " An application with its own DashboardPages bean must pass its operators to that bean");
        }
    }

    private boolean isWebApplication() {
        return Stream.of(
                        "org.springframework.web.context.WebApplicationContext",
                        "org.springframework.boot.web.context.reactive.ReactiveWebApplicationContext",
                        // Spring Boot 3.5
                        "org.springframework.boot.web.reactive.context.ReactiveWebApplicationContext")
                .anyMatch(type ->
                        ClassUtils.getAllInterfacesAsSet(context).stream().anyMatch(each -> isOrExtends(each, type)));
    }

    private static boolean isOrExtends(Class<?> type, String name) {
        return type.getName().equals(name) || Stream.of(type.getInterfaces()).anyMatch(each -> isOrExtends(each, name));
    }

    /** Only a warning, because another profile may enable the feature. */
    private void warnIfNeverEnabled(String prefix) {
        if (!unknown.isSet(prefix + ".enabled") && unknown.isSet(prefix)) {
            LOG.warn(
                    "The {}.* properties have no effect, because {}.enabled is not set. Set it to true, or to false to"
                            + " suppress this warning",
                    prefix,
                    prefix);
        }
    }

    private void checkSpelling() {
        boolean hasOwnJournal = hasBean(Journal.class) && !context.containsBeanDefinition("castyJournal");
        boolean hasOwnSystem = !context.containsBeanDefinition(CastyAutoConfiguration.Alone.class.getName())
                && !context.containsBeanDefinition(CastyAutoConfiguration.InCluster.class.getName());
        unknown.check(!hasOwnJournal, !hasOwnSystem);
    }

    private void warnAboutUnusedCustomizers() {
        boolean isClustered = properties.cluster().enabled();
        Class<?> used = isClustered ? ClusterCustomizer.class : SystemCustomizer.class;
        Class<?> unused = isClustered ? SystemCustomizer.class : ClusterCustomizer.class;
        if (hasBean(unused) && !hasBean(used)) {
            LOG.warn(
                    "{} beans are not called, because casty.cluster.enabled is {}. Define a {} instead",
                    unused.getSimpleName(),
                    isClustered,
                    used.getSimpleName());
        }
    }

    private boolean hasBean(Class<?> type) {
        return context.getBeanNamesForType(type, true, false).length > 0;
    }

    private boolean isPresent(String className) {
        return ClassUtils.isPresent(className, context.getClassLoader());
    }

    private void requireModule(String property, String module, String className) {
        if (!isPresent(className)) {
            throw new InvalidConfigurationPropertyValueException(
                    property, true, module + " is not on the class path. Add the dependency dev.casty:" + module);
        }
    }
}
