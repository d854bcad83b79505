package dev.casty.spring;

import dev.casty.ActorSystem;
import dev.casty.LimitOverride;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.ClusterTls;
import dev.casty.journal.Journal;
import dev.casty.journal.MemoryJournal;
import dev.casty.postgres.PostgresJournal;
import dev.casty.schedule.Cron;
import dev.casty.spring.database.RollbackWarning;
import dev.casty.spring.injection.BeanProvider;
import dev.casty.spring.injection.EmptyCollections;
import dev.casty.spring.injection.ScheduleTimes;
import dev.casty.spring.lifecycle.TrainingRun;
import dev.casty.spring.testcontext.CachedContextEvictor;
import dev.casty.telemetry.MdcPropagation;
import dev.casty.telemetry.SystemListener;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/** Starts the actor system from the properties and the application's beans. */
final class SystemFactory {
    private static final Logger LOG = LoggerFactory.getLogger(SystemFactory.class);

    private final CastyProperties properties;
    private final ConfigurableListableBeanFactory beans;
    private final CachedContextEvictor evictor;
    private volatile @Nullable String journalDescription;

    SystemFactory(CastyProperties properties, ConfigurableListableBeanFactory beans, CachedContextEvictor evictor) {
        this.properties = properties;
        this.beans = beans;
        this.evictor = evictor;
    }

    ActorSystem startLocal(@Nullable Journal journalBean) {
        requireClustering(false);
        var journal = journal(journalBean);
        var settings = ActorSystem.builder()
                .holdBackgroundWork()
                .name(properties.name())
                .askTimeout(properties.askTimeout())
                .provide(new BeanProvider(beans));
        apply("casty.workers", properties.workers(), settings::workers);
        apply("casty.shutdown-timeout", properties.shutdownTimeout(), settings::shutdownTimeout);
        apply("casty.memory-budget", properties.memoryBudget(), size -> settings.memoryBudget(size.toBytes()));
        limits().forEach(settings::limit);
        overrideSchedules(settings::schedule);
        overridePools(settings::poolSize);
        ifSet(journal, settings::journal);
        if (properties.requireProvided()) {
            settings.requireProvided();
        }
        all(SystemCustomizer.class).forEach(each -> each.customize(settings));
        listeners().forEach(settings::listener);
        settings.provide(new EmptyCollections());
        if (TrainingRun.isActive()) {
            settings.journal(new MemoryJournal());
        }
        boolean mayBeCustomized = beans.getBeanNamesForType(SystemCustomizer.class).length > 0;
        journalDescription =
                journal == null && mayBeCustomized ? "as set by a SystemCustomizer, if any" : describe(journal);
        evictor.claim(journal, null);
        LiteralValue.flawed("casty.name", properties.name())
                .ifPresent(each -> each.tolerate("It only appears in logs"));
        return explainingUrl(settings::build);
    }

    ClusterSystem startNode(@Nullable Journal journalBean) {
        requireClustering(true);
        var settings = settings(properties.cluster())
                .askTimeout(properties.askTimeout())
                .provide(new BeanProvider(beans));
        apply("casty.workers", properties.workers(), settings::workers);
        apply("casty.shutdown-timeout", properties.shutdownTimeout(), settings::shutdownTimeout);
        apply("casty.memory-budget", properties.memoryBudget(), size -> settings.memoryBudget(size.toBytes()));
        limits().forEach(settings::limit);
        overrideSchedules(settings::schedule);
        overridePools(settings::poolSize);
        ifSet(journal(journalBean), settings::journal);
        if (properties.requireProvided()) {
            settings.requireProvided();
        }
        all(ClusterCustomizer.class).forEach(each -> each.customize(settings));
        settings.provide(new EmptyCollections());
        var config = TrainingRun.isActive() ? TrainingRun.isolate(settings) : settings.build();
        journalDescription = describe(config.journal());
        return explainingUrl(() -> {
            evictor.claim(config.journal(), config);
            if (!TrainingRun.isActive()) {
                new ClusterValueCheck(properties, config).run();
            }
            return ClusterSystem.startHoldingBackgroundWork(config, listeners().toArray(SystemListener[]::new));
        });
    }

    private <T> T explainingUrl(Supplier<T> start) {
        var url = beans.containsBeanDefinition("castyJournal")
                ? properties.postgres().url()
                : null;
        return url == null ? start.get() : new DatabaseUrl(url).explaining(start);
    }

    /** Describes the system's journal. Empty if this factory has started no system. */
    Optional<String> journalDescription() {
        return Optional.ofNullable(journalDescription);
    }

    private void requireClustering(boolean isClustered) {
        if (properties.cluster().enabled() != isClustered) {
            throw ConfigurationCheck.notApplied("casty.cluster.enabled", !isClustered);
        }
    }

    private @Nullable Journal journal(@Nullable Journal bean) {
        // Only a warning, because a test may replace the journal. ConfigurationCheck has verified the class path.
        if (bean != null && properties.postgres().enabled() && !(bean instanceof PostgresJournal)) {
            LOG.warn(
                    "casty.postgres.enabled is true, but state is stored in the application's own Journal bean, a {}."
                            + " Remove the bean to use PostgreSQL, or set the property to false",
                    bean.getClass().getName());
        }
        var directory = properties.journal();
        return bean != null || directory == null ? bean : JournalDirectory.journalAt(directory);
    }

    /** The starter's own listeners are not beans, which would make an application's injection of its listener ambiguous. */
    private Stream<SystemListener> listeners() {
        var own = Stream.<SystemListener>builder();
        if (properties.propagateMdc()) {
            own.add(new MdcPropagation());
        }
        if (ClassUtils.isPresent(
                "org.springframework.transaction.support.TransactionSynchronization",
                SystemFactory.class.getClassLoader())) {
            own.add(new RollbackWarning());
        }
        return Stream.concat(own.build(), all(SystemListener.class));
    }

    private void overrideSchedules(BiConsumer<String, Cron> setting) {
        properties
                .schedules()
                .forEach((name, schedule) -> apply(
                        "casty.schedules." + name,
                        schedule,
                        each -> setting.accept(
                                name, ScheduleTimes.of(name, each.cron(), each.zone(), beans.getBeanClassLoader()))));
    }

    private void overridePools(BiConsumer<String, Integer> setting) {
        properties
                .pools()
                .forEach((name, pool) ->
                        apply("casty.pools." + name + ".size", pool.size(), size -> setting.accept(name, size)));
    }

    private Stream<LimitOverride> limits() {
        return properties.limits().entrySet().stream().map(each -> override(each.getKey(), each.getValue()));
    }

    private static LimitOverride override(String name, CastyProperties.Limit limit) {
        try {
            var override = LimitOverride.of(name);
            override = limit.concurrent() == null ? override : override.concurrent(limit.concurrent());
            override = limit.starts() == null ? override : override.starts(limit.starts());
            return limit.per() == null ? override : override.per(limit.per());
        } catch (IllegalArgumentException e) {
            throw new InvalidConfigurationPropertyValueException("casty.limits." + name, limit, e.getMessage());
        }
    }

    private static String describe(@Nullable Journal journal) {
        return journal == null ? "none" : journal instanceof MemoryJournal ? "in memory" : journal.toString();
    }

    private <T> Stream<T> all(Class<T> type) {
        return beans.getBeanProvider(type).orderedStream();
    }

    private static ClusterConfig.Builder settings(CastyProperties.Cluster cluster) {
        var settings = switch (cluster.network()) {
            case LOCAL -> ClusterConfig.local();
            case LAN -> ClusterConfig.lan();
            case WAN -> ClusterConfig.wan();
        };
        ifSet(cluster.id(), settings::clusterId);
        ifSet(cluster.host(), settings::bindHost);
        ifSet(cluster.port(), settings::port);
        ifSet(cluster.advertisedHost(), settings::advertisedHost);
        ifSet(cluster.advertisedPort(), settings::advertisedPort);
        if (StringUtils.hasLength(cluster.zone())) { // empty for an unset variable, as in ${ZONE:}
            apply("casty.cluster.zone", cluster.zone(), settings::zone);
        }
        if (cluster.client() && !cluster.roles().isEmpty()) {
            throw new InvalidConfigurationPropertyValueException(
                    "casty.cluster.roles",
                    cluster.roles(),
                    "A client has no roles. Remove them, or casty.cluster.client");
        } else if (cluster.client()) {
            settings.client();
        } else if (!cluster.roles().isEmpty()) {
            apply("casty.cluster.roles", cluster.roles(), all -> settings.roles(all.toArray(String[]::new)));
        }
        ifSet(cluster.joinTimeout(), settings::joinTimeout);
        ifSet(cluster.leaveTimeout(), settings::leaveTimeout);
        apply(
                "casty.cluster.keyed-replicas",
                cluster.keyedReplicas(),
                count -> settings.keyedScope(ClusterScope.replicas(count).consistency(cluster.keyedConsistency())));
        apply("casty.cluster.seeds", cluster.seeds(), all -> settings.seeds(all.toArray(String[]::new)));
        if (!cluster.founders().isEmpty()) {
            apply("casty.cluster.founders", cluster.founders(), all -> settings.founders(all.toArray(String[]::new)));
        }
        ifSet(cluster.tls(), tls -> settings.tls(new ClusterTls(tls.certificate(), tls.key(), tls.authority())));
        if (cluster.insecure()) {
            settings.insecure();
        }
        return settings;
    }

    /** Like {@link #ifSet}, but reports a rejected value together with its property. */
    private static <T> void apply(String property, @Nullable T value, Consumer<T> setting) {
        try {
            ifSet(value, setting);
        } catch (IllegalArgumentException e) {
            throw new InvalidConfigurationPropertyValueException(property, value, e.getMessage());
        }
    }

    private static <T> void ifSet(@Nullable T value, Consumer<T> setting) {
        if (value != null) {
            setting.accept(value);
        }
    }
}
