package dev.casty.runtime.durable.schedule;

import dev.casty.ActorRef;
import dev.casty.ActorSystem;
import dev.casty.schedule.Cron;
import dev.casty.spi.ActorType;
import dev.casty.spi.ScheduleType;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The schedules of this process's release, with their overrides. Thread-safe. */
public final class DeclaredSchedules {
    private final Supplier<List<ActorType<?, ?>>> types;
    private final Map<String, Cron> overrides;

    /** Loaded on first use, because a simulation seldom needs it. */
    private volatile @Nullable SortedMap<String, Declared> byName;

    /** A schedule, and the class that has its handler. */
    record Declared(ActorType<?, ?> owner, ScheduleType schedule) {
        ActorRef receiver(ActorSystem system) {
            var key = Objects.requireNonNull(owner.key(), "key");
            return key.ref(system, key.name().build());
        }
    }

    /** {@code types} supplies the classes that have schedules. */
    public DeclaredSchedules(Supplier<List<ActorType<?, ?>>> types, Map<String, Cron> overrides) {
        this.types = types;
        this.overrides = new ConcurrentHashMap<>(overrides);
    }

    /** Throws if any schedule isn't paused, for a system that can't store its progress. */
    public void requireNone(String system) {
        var active = names().stream().filter(each -> !isPaused(each)).toList();
        if (!active.isEmpty()) {
            throw new IllegalStateException("the schedules " + active + " store their progress, but " + system
                    + " has no journal: configure one, as with journal(FileJournal.at(path)) or casty.journal, or pause"
                    + " each of them with schedule(name, Cron.NEVER) or casty.schedules.NAME.cron=-");
        }
    }

    void override(String name, Cron cron) {
        overrides.put(name, cron);
    }

    /** Returns the overrides for which there is no schedule. */
    List<String> unusedOverrides() {
        return overrides.keySet().stream()
                .filter(each -> !all().containsKey(each))
                .sorted()
                .toList();
    }

    List<String> names() {
        return List.copyOf(all().keySet());
    }

    Optional<Declared> find(String name) {
        return Optional.ofNullable(all().get(name));
    }

    /** Returns {@link Cron#NEVER} for a schedule that this release doesn't declare. */
    Cron cronOf(String name) {
        return find(name)
                .map(each -> overrides.getOrDefault(name, each.schedule.cron()))
                .orElse(Cron.NEVER);
    }

    boolean isPaused(String name) {
        return cronOf(name).equals(Cron.NEVER);
    }

    private SortedMap<String, Declared> all() {
        var known = byName;
        if (known == null) {
            known = load();
            byName = known;
        }
        return known;
    }

    private SortedMap<String, Declared> load() {
        var found = new TreeMap<String, Declared>();
        for (var type : types.get()) {
            for (var schedule : type.schedules()) {
                var other = found.put(schedule.name(), new Declared(type, schedule));
                if (other != null) {
                    throw new IllegalStateException("two schedules are named " + schedule.name() + ", those of "
                            + other.owner.actorClass().getName() + " and "
                            + type.actorClass().getName() + ": rename the newer one");
                }
            }
        }
        return found;
    }
}
