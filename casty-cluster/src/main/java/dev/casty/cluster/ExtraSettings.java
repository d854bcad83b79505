package dev.casty.cluster;

import dev.casty.LimitOverride;
import dev.casty.Provisions;
import dev.casty.runtime.actor.host.SystemConfig;
import dev.casty.schedule.Cron;
import dev.casty.spi.ActorType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The settings of a {@link ClusterConfig} that are not among its record components. Add new settings here.
 *
 * <p>A new component would break users' record patterns, and a record has no other fields. These settings are therefore
 * stored as a binding in the configuration's {@link Provisions}, so they also survive a copy that is made component by
 * component. No actor can request the binding, because its type is not public.
 */
record ExtraSettings(
        int workers,
        Duration shutdownTimeout,
        ClusterScope keyedScope,
        List<LimitOverride> limits,
        OptionalLong memoryBudget,
        String zone,
        Set<String> roles,
        Map<String, Cron> schedules,
        Map<String, Integer> poolSizes) {
    static final ExtraSettings DEFAULTS = new ExtraSettings(
            SystemConfig.defaultWorkers(),
            SystemConfig.DEFAULT_SHUTDOWN_TIMEOUT,
            ClusterScope.replicas(3),
            List.of(),
            OptionalLong.empty(),
            "",
            Set.of(ActorType.MAIN_ROLE),
            Map.of(),
            Map.of());

    static ExtraSettings of(Provisions provisions) {
        return provisions.bound(ExtraSettings.class).orElse(DEFAULTS);
    }

    /** Leaves the bindings alone if all settings are at their defaults, so that such configurations stay equal. */
    Provisions addTo(Provisions provisions) {
        return equals(DEFAULTS) ? provisions : provisions.with(ExtraSettings.class, this);
    }
}
