package dev.casty.runtime.durable.schedule;

import dev.casty.ActorSystem;
import dev.casty.Health;
import dev.casty.Provisions;
import dev.casty.runtime.actor.event.EventBus;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.durable.effects.wakeup.WakeUpGate;
import dev.casty.schedule.Cron;
import dev.casty.schedule.ScheduleStatus;
import dev.casty.telemetry.Figure;
import dev.casty.telemetry.Measure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Starts and monitors the schedules of one system. Thread-safe. */
public final class Schedules {
    private static final Measure OVERDUE = Measure.level(
            "casty.schedule.overdue", "seconds", "How long ago the oldest unfinished run of a schedule was due.");
    private static final Measure REFUSED = Measure.count(
            "casty.schedule.refused",
            "messages",
            "Runs of a schedule that were refused or dropped, as seen on this node.");

    private final DeclaredSchedules declared;
    private final ScheduleServices services;
    private final Platform platform;
    private final EventBus events;
    private final WakeUpGate gate;
    private final Supplier<ActorSystem> system;
    private final Map<String, ScheduleMonitor> monitors = new ConcurrentSkipListMap<>();

    public Schedules(
            DeclaredSchedules declared,
            Platform platform,
            EventBus events,
            WakeUpGate gate,
            Supplier<ActorSystem> system) {
        this.declared = declared;
        this.platform = platform;
        this.events = events;
        this.gate = gate;
        this.system = system;
        services = new ScheduleServices(declared, events);
    }

    /** Adds what the actors of schedules need to the application's bindings. */
    public Provisions addTo(Provisions provisions) {
        return provisions.with(ScheduleServices.class, services);
    }

    /**
     * Starts schedules, once background work may run.
     *
     * @return the names of all schedules, selected or not
     * @throws IllegalStateException if the system can't store their progress
     */
    public List<String> start(Predicate<String> selected) {
        declared.unusedOverrides().forEach(this::warnOfUnusedOverride);
        for (var name : declared.names().stream().filter(selected).toList()) {
            actorOf(name)
                    .ifPresent(
                            actor -> monitors.computeIfAbsent(name, _ -> new ScheduleMonitor(name, actor, platform)));
        }
        gate.whenOpen(this::check);
        return declared.names();
    }

    /** A system that can't run a schedule may still start if that is paused. */
    private Optional<ScheduleActorType.Ref> actorOf(String name) {
        try {
            return Optional.of(ScheduleActorType.INSTANCE.of(system.get(), name));
        } catch (IllegalStateException e) {
            if (declared.isPaused(name)) {
                return Optional.empty();
            }
            throw new IllegalStateException("the schedule " + name + " can't store its progress: " + e.getMessage(), e);
        }
    }

    private void warnOfUnusedOverride(String name) {
        events.warn(
                Schedules.class,
                "The times of the schedule " + name + " are configured, but no @Schedule has that name. The schedules"
                        + " are " + declared.names());
    }

    /**
     * Makes each schedule's actor check now. After a node has left, that actor may be on one with another expression.
     */
    public void check() {
        if (gate.isOpen()) {
            monitors.values().forEach(ScheduleMonitor::check);
        }
    }

    /** Replaces the times of a schedule in a running system, for simulations. */
    public void override(String name, Cron cron) {
        declared.override(name, cron);
        check();
    }

    public List<ScheduleStatus> status() {
        return monitors.values().stream()
                .flatMap(each -> each.status().stream())
                .toList();
    }

    public List<Health.Reason> health() {
        return monitors.values().stream()
                .flatMap(each -> each.health().stream())
                .toList();
    }

    public List<Figure> figures() {
        var figures = new ArrayList<Figure>();
        monitors.forEach((name, monitor) -> {
            monitor.overdue().ifPresent(time -> figures.add(OVERDUE.of("schedule", name, time.toSeconds())));
            figures.add(REFUSED.of("schedule", name, services.refusals(name)));
        });
        return figures;
    }

    public void close() {
        monitors.values().forEach(ScheduleMonitor::close);
    }
}
