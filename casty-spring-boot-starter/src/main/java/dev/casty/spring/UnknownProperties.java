package dev.casty.spring;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.UnboundConfigurationPropertiesException;
import org.springframework.boot.context.properties.bind.handler.NoUnboundElementsBindHandler;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.boot.context.properties.source.UnboundElementsSourceFilter;
import org.springframework.core.env.Environment;

/**
 * Reports the {@code casty.*} properties that the starter doesn't know. The application may read such a property
 * itself, so it only causes a warning, unless the mode is strict or it is a misspelling that would put state in the
 * wrong place or leave it unprotected. The messages contain no values, which may be passwords.
 */
record UnknownProperties(CastyProperties properties, Environment environment) {
    private static final Logger LOG = LoggerFactory.getLogger(UnknownProperties.class);

    private static final Map<String, String> DEFAULTS = Map.of(
            "casty.cluster.enabled", "false",
            "casty.cluster.id", "casty",
            "casty.cluster.keyed-replicas", "3",
            "casty.cluster.keyed-consistency", "quorum",
            "casty.postgres.enabled", "false",
            "casty.postgres.migrate", "true");

    /**
     * Fails or warns.
     *
     * @param choosesJournal whether the properties choose the journal, rather than a bean of the application
     * @param createsSystem whether the starter creates the system
     */
    void check(boolean choosesJournal, boolean createsSystem) {
        var critical = createsSystem ? criticalProperties(choosesJournal) : List.<String>of();
        for (var property : unbound(source -> true)) {
            var name = property.getName().toString();
            critical.stream()
                    .filter(each -> Spelling.isNearMiss(name, each) && !isSet(each) && !hasDefault(property, each))
                    .findFirst()
                    .ifPresent(intended -> reject(name, intended));
        }
        // Without environment variables and system properties: Kubernetes, for one, sets CASTY_PORT for a service.
        var ignored = unbound(new UnboundElementsSourceFilter());
        if (ignored.isEmpty()) {
            return;
        }
        var names = ignored.stream().map(each -> each.getName().toString()).toList();
        // The binder leaves a known property unbound too, if its value is empty.
        var emptyHint = ignored.stream().anyMatch(each -> valueOf(each).isEmpty())
                ? ". A property with an empty value counts as unknown, so give it a value or remove it"
                : "";
        if (properties.strict()) {
            throw new IllegalStateException("Casty doesn't know the properties " + names + ", and casty.strict is"
                    + " true. Correct their spelling, or move the application's own properties to another prefix"
                    + emptyHint);
        }
        LOG.warn("Casty ignores the unknown properties {}. Check their spelling{}", names, emptyHint);
    }

    private String valueOf(ConfigurationProperty property) {
        return environment
                .resolvePlaceholders(String.valueOf(property.getValue()))
                .strip();
    }

    /** A misspelling does no harm if it asks for what happens anyway. */
    private boolean hasDefault(ConfigurationProperty misspelled, String intended) {
        var value = valueOf(misspelled);
        return value.isEmpty() || value.equalsIgnoreCase(DEFAULTS.get(intended));
    }

    private static void reject(String name, String intended) {
        throw new IllegalStateException("The unknown property " + name + " looks like a misspelling of " + intended
                + ", which selects or protects the stored state. Correct it. If the application has already stored"
                + " state with this configuration, remove the property instead, so that it still finds that state");
    }

    /** Returns the properties that select or protect the storage, and that would take effect in this application. */
    private List<String> criticalProperties(boolean choosesJournal) {
        var names = new ArrayList<>(List.of("casty.cluster.enabled"));
        boolean usesPostgres = properties.postgres().enabled();
        if (choosesJournal) {
            names.addAll(
                    usesPostgres
                            ? List.of("casty.postgres.url", "casty.postgres.schema", "casty.postgres.migrate")
                            : List.of("casty.postgres.enabled", "casty.journal"));
        }
        if (properties.cluster().enabled()) {
            names.addAll(List.of(
                    "casty.cluster.id",
                    "casty.cluster.tls.certificate",
                    "casty.cluster.tls.key",
                    "casty.cluster.tls.authority"));
        }
        if (properties.cluster().enabled() && !usesPostgres) {
            names.addAll(List.of(
                    "casty.cluster.seeds",
                    "casty.cluster.founders",
                    "casty.cluster.keyed-replicas",
                    "casty.cluster.keyed-consistency"));
        }
        return names;
    }

    /** Returns whether the property, or one below it, is set. */
    boolean isSet(String name) {
        var parsed = ConfigurationPropertyName.of(name);
        for (var source : ConfigurationPropertySources.get(environment)) {
            if (source.getConfigurationProperty(parsed) != null
                    || source.containsDescendantOf(parsed) == ConfigurationPropertyState.PRESENT) {
                return true;
            }
        }
        return false;
    }

    private List<ConfigurationProperty> unbound(Function<ConfigurationPropertySource, Boolean> sources) {
        var handler = new NoUnboundElementsBindHandler(BindHandler.DEFAULT, sources);
        try {
            Binder.get(environment).bind("casty", Bindable.of(CastyProperties.class), handler);
            return List.of();
        } catch (BindException e) {
            // Any other failure is due to a converter that this binder lacks, since the properties were bound before.
            return e.getCause() instanceof UnboundConfigurationPropertiesException unbound
                    ? List.copyOf(unbound.getUnboundProperties())
                    : List.of();
        }
    }
}
