package dev.casty.tests.guarantees.oracle;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.casty.tests.guarantees.program.Command;
import dev.casty.tests.guarantees.program.Fault;
import dev.casty.tests.guarantees.program.Program;
import dev.casty.tests.guarantees.program.Remedy;
import dev.casty.tests.guarantees.program.RetryLimit;
import dev.casty.tests.guarantees.program.Storage;
import dev.casty.tests.guarantees.trace.Moment;
import dev.casty.tests.guarantees.trace.Observation;
import dev.casty.tests.guarantees.trace.Observation.Attempt;
import dev.casty.tests.guarantees.trace.Observation.Called;
import dev.casty.tests.guarantees.trace.Observation.DeadLetter;
import dev.casty.tests.guarantees.trace.Observation.Deployed;
import dev.casty.tests.guarantees.trace.Observation.Effect;
import dev.casty.tests.guarantees.trace.Observation.GaveUp;
import dev.casty.tests.guarantees.trace.Observation.Injected;
import dev.casty.tests.guarantees.trace.Observation.Inspected;
import dev.casty.tests.guarantees.trace.Observation.Limited;
import dev.casty.tests.guarantees.trace.Observation.Parked;
import dev.casty.tests.guarantees.trace.Observation.RepairRequested;
import dev.casty.tests.guarantees.trace.Observation.Result;
import dev.casty.tests.guarantees.trace.Observation.Rewound;
import dev.casty.tests.guarantees.trace.Observation.Warning;
import dev.casty.tests.guarantees.trace.Trace;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A trace with the indexes and queries that the checks share. */
final class History {

    private final Trace trace;
    private final Map<Class<?>, List<?>> byType = new HashMap<>();
    private final Map<Integer, Effect> effects = new TreeMap<>();
    private final Map<Integer, List<Effect>> byOrigin;
    private final Map<String, Set<Command>> commands = new HashMap<>();
    private final Map<Integer, List<Attempt>> attempts;
    private final Map<Integer, List<Called>> calls;
    private final List<DeadLetter> deadLetters;
    private final Map<String, Inspected> inspections = new TreeMap<>();
    private final Commits commits;

    History(Trace trace) {
        this.trace = trace;
        all(Effect.class).forEach(each -> effects.put(each.id(), each));
        byOrigin = effects.values().stream().collect(groupingBy(Effect::origin));
        for (var effect : effects.values()) {
            commands.computeIfAbsent(effect.handler(), _ -> new HashSet<>())
                    .addAll(effect.command().body());
        }
        attempts = all(Attempt.class).stream().collect(groupingBy(Attempt::effect));
        calls = all(Called.class).stream().collect(groupingBy(Called::effect));
        deadLetters = all(DeadLetter.class).stream()
                .filter(each -> !each.isLateReply())
                .toList();
        all(Inspected.class).forEach(each -> inspections.put(each.actor(), each));
        commits = new Commits(trace, effects);
    }

    Trace trace() {
        return trace;
    }

    @SuppressWarnings("unchecked") // each list is stored under the class of its elements
    <T extends Observation> List<T> all(Class<T> type) {
        return (List<T>) byType.computeIfAbsent(type, _ -> trace.all(type));
    }

    Commits commits() {
        return commits;
    }

    Effect effect(int id) {
        return effects.get(id);
    }

    List<Effect> createdBy(Attempt attempt) {
        return byOrigin.getOrDefault(attempt.id(), List.of());
    }

    /** Returns all effects, whether or not they were committed, and all requests. */
    Collection<Effect> effects() {
        return effects.values();
    }

    /** Returns the committed deliveries and calls that no operator tried to drop, in the order of their creation. */
    List<Effect> promised() {
        return effects.values().stream()
                .filter(each -> !each.isReminder()
                        && !each.isInvocation()
                        && !each.isInMemory()
                        && commits.isCommitted(each.origin())
                        && !isVoidedByImport(each)
                        && !mayBeRepaired(each, Remedy.DROP))
                .toList();
    }

    /** Returns {@link #promised} by sender and receiver. */
    Collection<List<Effect>> channels() {
        return promised().stream()
                .collect(groupingBy(each -> List.of(each.sender(), each.receiver()), LinkedHashMap::new, toList()))
                .values();
    }

    /** Separates the messages of each transaction that stayed open from the rest of a channel. */
    Collection<List<Effect>> orderedParts(List<Effect> channel) {
        var overlapping = all(Observation.Transaction.class).stream()
                .filter(Observation.Transaction::staysOpen)
                .map(Observation::id)
                .toList();
        return channel.stream()
                .collect(groupingBy(each -> overlapping.indexOf(each.origin())))
                .values();
    }

    /** Importing one actor makes it inconsistent with the others, so only its new deliveries are guaranteed. */
    boolean isVoidedByImport(Effect effect) {
        return all(Rewound.class).stream()
                .anyMatch(each -> each.actor().equals(effect.receiver())
                        || each.actor().equals(effect.sender()) && effect.id() < each.id());
    }

    /** Returns the attempts to handle an effect or, for a call, its reply. */
    List<Attempt> attempts(Effect effect) {
        return attempts.getOrDefault(effect.id(), List.of());
    }

    List<Attempt> attempts(Effect effect, Result result) {
        return attempts(effect).stream().filter(each -> each.result() == result).toList();
    }

    List<Attempt> committed(Effect effect, Result result) {
        return attempts(effect, result).stream()
                .filter(each -> commits.isCommitted(each.id()))
                .toList();
    }

    /** Whether an attempt with this result may have been committed. */
    boolean mayHave(Effect effect, Result result) {
        return attempts(effect, result).stream().anyMatch(each -> !commits.isLost(each.id()));
    }

    List<Called> calls(Effect effect) {
        return calls.getOrDefault(effect.id(), List.of());
    }

    /** Returns the delivery ids that the receiver of an effect saw. */
    List<String> deliveryIds(Effect effect) {
        var seen = effect.isCall()
                ? calls(effect).stream().map(Called::deliveryId)
                : attempts(effect).stream().filter(_ -> effect.isDelivery()).map(Attempt::deliveryId);
        return seen.filter(each -> !each.isEmpty()).distinct().toList();
    }

    /** Whether an event or the inspector identified the effect as a dead letter. */
    boolean isDeadLetter(Effect effect) {
        return isParked(effect) || deadLetters.stream().anyMatch(each -> each.effect() == effect.id());
    }

    /** Also accepts a dead letter for the same receiver that can't be attributed to any effect. */
    boolean mayBeDeadLetter(Effect effect) {
        var receivers = List.of(effect.receiver(), effect.handler());
        return isDeadLetter(effect)
                || deadLetters.stream().anyMatch(each -> each.effect() == 0 && receivers.contains(each.receiver()))
                || parked().anyMatch(each -> receivers.contains(each.receiver())
                        && deliveryIds(effect).isEmpty()
                        && hasUnknownId(each))
                || isParkedAfterStashing(effect)
                || isUnconfirmedAfterStashing(effect);
    }

    /** If the outcome of a deletion's write is unknown, its stashed effects are reported only by a warning. */
    private boolean isUnconfirmedAfterStashing(Effect effect) {
        var report = "/" + effect.handler() + " may have been dead-lettered: it was stashed when the actor deleted";
        return mayHave(effect, Result.STASHED)
                && all(Warning.class).stream()
                        .anyMatch(each -> each.id() > effect.id() && each.text().contains(report));
    }

    /**
     * A stashed effect is parked under a new id, and no event names it if the outcome of that write was unknown. The
     * actor must then keep one such dead letter for each stashed effect that it has not handled.
     */
    private boolean isParkedAfterStashing(Effect effect) {
        var actor = effect.handler();
        var unhandled = effects().stream()
                .filter(each -> each.handler().equals(actor)
                        && !committed(each, Result.STASHED).isEmpty()
                        && !mayHave(each, Result.HANDLED))
                .toList();
        long kept = inspection(actor).stream()
                .flatMap(each -> each.deadLetters().stream())
                .filter(each -> each.receiver().equals(actor) && hasUnknownId(each))
                .count();
        return unhandled.contains(effect) && kept >= unhandled.size();
    }

    private boolean hasUnknownId(Parked deadLetter) {
        return effects().stream().noneMatch(each -> deliveryIds(each).contains(deadLetter.deliveryId()));
    }

    /** Whether an actor keeps the effect as a dead letter at the end. */
    boolean isParked(Effect effect) {
        return parked().anyMatch(each -> deliveryIds(effect).contains(each.deliveryId()));
    }

    Stream<Parked> parked() {
        return inspections.values().stream().flatMap(each -> each.deadLetters().stream());
    }

    Optional<Inspected> inspection(String actor) {
        return Optional.ofNullable(inspections.get(actor));
    }

    /** Whether a failing effect is retried until it succeeds. A release may limit the deliveries that it creates. */
    boolean isUnlimited(Effect effect) {
        boolean mayHaveLimit = effect.sender().equals(Program.RELAY)
                ? trace.program().retryLimit() != RetryLimit.NONE
                        || !all(Deployed.class).isEmpty()
                : all(Limited.class).stream().anyMatch(each -> each.effect() == effect.id());
        return effect.isNeverGivenUp() || !mayHaveLimit;
    }

    /** Whether an operator requested one of these remedies for the effect. */
    boolean mayBeRepaired(Effect effect, Remedy... remedies) {
        return all(RepairRequested.class).stream()
                .anyMatch(each -> List.of(remedies).contains(each.remedy()) && targets(each, effect));
    }

    /** A request for a reminder may hit any of that name. */
    boolean targets(RepairRequested request, Effect effect) {
        return effect.command() instanceof Command.Remind remind
                ? request.actor().equals(effect.receiver()) && request.target().equals(remind.name())
                : deliveryIds(effect).contains(request.target());
    }

    /** Whether an operator requested a restart of the actor or its parent. */
    boolean mayBeRestarted(String actor) {
        return all(RepairRequested.class).stream()
                .anyMatch(each -> each.remedy() == Remedy.RESTART
                        && List.of(actor, Program.topLevel(actor)).contains(each.actor()));
    }

    /** Whether any message for the actor has a matching command, whether or not it ran. */
    boolean mayRun(String actor, Predicate<Command> test) {
        return commands.getOrDefault(actor, Set.of()).stream().anyMatch(test);
    }

    boolean mayBeDeaf(String actor) {
        return mayRun(actor, Command.Become.class::isInstance);
    }

    /** Whether the actor or its parent may have been stopped or deleted. */
    boolean mayEnd(String actor) {
        return Stream.of(actor, Program.topLevel(actor))
                .anyMatch(name -> gaveUp(name)
                        || mayRun(
                                name,
                                each -> each instanceof Command.Stop
                                        || each instanceof Command.Delete
                                        || each instanceof Command.StopChild && !name.equals(actor)));
    }

    boolean gaveUp(String actor) {
        return all(GaveUp.class).stream().anyMatch(each -> each.actor().equals(actor));
    }

    /** Whether the actor has a repeating reminder whose handler blocks. */
    boolean hasSlowTicks(String actor) {
        return effects.values().stream()
                .anyMatch(each -> each.receiver().equals(actor)
                        && repeats(each)
                        && each.command().body().stream().anyMatch(Command.Block.class::isInstance));
    }

    static boolean repeats(Effect effect) {
        return effect.command() instanceof Command.Remind remind && remind.repeats();
    }

    /** Whether no fault of Casty's own environment began before the given moment. A handover counts as one. */
    boolean isHealthyUntil(int id) {
        return trace.program().storage() != Storage.HANDOVER
                && all(Injected.class).stream()
                        .noneMatch(each -> each.id() < id && each.fault() != Fault.EXTERNAL_OUTAGE);
    }

    boolean mayRebalance(long atMillis) {
        return trace().program().storage() == Storage.SHARED && atMillis < Program.REBALANCING_MILLIS;
    }

    /** Returns the given time, or the end of that rebalancing if it is later. */
    long afterRebalancing(long millis) {
        return mayRebalance(millis) ? Program.REBALANCING_MILLIS : millis;
    }

    boolean has(Fault fault) {
        return all(Injected.class).stream().anyMatch(each -> each.fault() == fault);
    }

    /** Returns when an effect last reached a new stage between two moments. Retries and ticks don't count. */
    Moment lastProgress(Moment from, Moment until) {
        var stages = new HashSet<List<Object>>();
        var last = from;
        for (var each : trace.observations()) {
            var stage = stage(each);
            if (!stage.isEmpty() && stages.add(stage) && each.id() > last.id() && each.id() < until.id()) {
                last = each.at();
            }
        }
        return last;
    }

    private List<Object> stage(Observation observation) {
        return switch (observation) {
            case Attempt attempt
            when attempt.effect() != 0 && !effect(attempt.effect()).isRequest() && !repeats(effect(attempt.effect())) ->
                List.of(attempt.effect(), attempt.result());
            case Called call -> List.of(call.effect(), call.succeeded());
            case DeadLetter letter -> List.of(letter.effect());
            default -> List.of();
        };
    }
}
