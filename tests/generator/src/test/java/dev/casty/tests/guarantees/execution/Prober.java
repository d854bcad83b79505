package dev.casty.tests.guarantees.execution;

import static java.util.stream.Collectors.toSet;

import dev.casty.ActorRef;
import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.EffectReport;
import dev.casty.inspect.Operations;
import dev.casty.inspect.PendingWork;
import dev.casty.inspect.StateHistory;
import dev.casty.postgres.outbox.OutboxRelay;
import dev.casty.postgres.outbox.OutboxRelayRef;
import dev.casty.tests.guarantees.program.Command;
import dev.casty.tests.guarantees.program.Program;
import dev.casty.tests.guarantees.trace.Observation.Effect;
import dev.casty.tests.guarantees.trace.Observation.Inspected;
import dev.casty.tests.guarantees.trace.Observation.Listed;
import dev.casty.tests.guarantees.trace.Observation.OpenCalls;
import dev.casty.tests.guarantees.trace.Observation.Parked;
import dev.casty.tests.guarantees.trace.Observation.Snapshot;
import dev.casty.tests.guarantees.trace.Observation.Spawned;
import dev.casty.tests.guarantees.trace.Observation.TransactionCommitted;
import dev.casty.tests.guarantees.trace.Trace;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Visits all actors at the end of a run, to remove whatever blocks their effects and to read their state. */
final class Prober {
    private final Deployment deployment;
    private final Application application;
    private final Recorder recorder;

    Prober(Deployment deployment, Application application, Recorder recorder) {
        this.deployment = deployment;
        this.application = application;
        this.recorder = recorder;
    }

    /** Spawns each actor, returns it to its base behavior, unstashes its messages and cancels its ticks. */
    void unblock(Trace trace) {
        application.gateway(application.node(0));
        visit(trace, (name, actor) -> {
            var commands = new ArrayList<Command>(List.of(new Command.Unbecome(), new Command.Unstash()));
            trace.all(Effect.class).stream()
                    .filter(each -> each.receiver().equals(name))
                    .map(Effect::command)
                    .filter(Command.Remind.class::isInstance)
                    .map(Command.Remind.class::cast)
                    .filter(each -> each.repeats() && !each.name().equals(Command.Remind.ON_START))
                    .map(each -> new Command.Cancel(each.name()))
                    .distinct()
                    .forEach(commands::add);
            await(application.ask(application.node(0), name, actor, commands));
        });
    }

    /** Records the state of each actor that responds, and what the inspector lists for it. */
    void read(Trace trace) {
        if (!trace.all(TransactionCommitted.class).isEmpty()) {
            inspectRelay();
        }
        visit(trace, (name, actor) -> {
            var state = ask(name, () -> client().read(actor));
            boolean current = !name.equals(Program.topLevel(name))
                    || name.endsWith(Program.KEYED)
                    || state.version() == deployment.version();
            recorder.add(new Snapshot(state.at(), name, state.head(), state.changes(), current));
            recorder.add(new OpenCalls(state.at(), name, state.openCalls()));
            inspect(name, actor);
        });
        listDeadLetters();
    }

    /** Lists through the last node, which the rest of the probing doesn't use. */
    private void listDeadLetters() {
        var operations = deployment.nodes().getLast().inspector().operations();
        var filter = EffectFilter.all().withStatus(EffectReport.Status.DEAD_LETTER);
        try {
            var page = await(operations.effects(filter, "", Operations.MAX_LIMIT));
            var ids = page.effects().stream()
                    .filter(each -> !EventRecorder.name(each.actor()).startsWith(Program.SHOP))
                    .map(EffectReport::id)
                    .toList();
            recorder.add(new Listed(recorder.now(), ids, page.gaps()));
        } catch (CompletionException e) {
            recorder.add(new Listed(recorder.now(), List.of(), List.of(e.toString())));
        }
    }

    /** Activates the relay first, so that it has an owner. */
    private void inspectRelay() {
        var relay = OutboxRelayRef.of(application.node(0));
        try {
            await(relay.askAsync(new OutboxRelay.Begin(), Client.ASK_TIMEOUT));
            inspect(Program.RELAY, relay);
        } catch (CompletionException unavailable) {
            // Its messages stay open, so the runner probes again.
        }
    }

    /** Deletes the state of each actor, children first. Returns whether all deletions were acknowledged. */
    boolean deleteAll(Trace trace) {
        return visit(
                trace,
                (name, actor) ->
                        await(application.ask(application.node(0), name, actor, List.of(new Command.Delete()))));
    }

    /**
     * Asks the node on which the actor runs, because a former replica keeps an outdated history. If there is none,
     * takes the history that most nodes have. The highest entry number only breaks a tie, because numbering can start again.
     */
    private void inspect(String name, ActorRef actor) {
        var owners = deployment.nodes().stream()
                .filter(node -> await(node.inspector().actor(actor.path())).isPresent())
                .toList();
        var nodes = owners.isEmpty() ? deployment.nodes() : owners;
        var histories = nodes.stream()
                .flatMap(node -> await(node.inspector().history(actor.path())).stream())
                .toList();
        var versions = histories.stream().map(Version::of).toList();
        histories.stream()
                .max(Comparator.comparingInt((StateHistory each) -> Collections.frequency(versions, Version.of(each)))
                        .thenComparingLong(Prober::lastEntry))
                .ifPresent(history -> record(name, history.pending()));
    }

    /** A former replica may have reached the same entry number with other contents. */
    private record Version(long lastEntry, List<String> deadLetters) {
        static Version of(StateHistory history) {
            var ids =
                    history.pending().refused().stream().map(each -> each.id()).toList();
            return new Version(Prober.lastEntry(history), ids);
        }
    }

    private static long lastEntry(StateHistory history) {
        return history.steps().isEmpty() ? 0 : history.steps().getLast().number();
    }

    private void record(String name, PendingWork pending) {
        var reminders =
                pending.reminders().stream().map(PendingWork.Reminder::name).collect(toSet());
        var deadLetters = pending.refused().stream()
                .map(each -> new Parked(each.id(), EventRecorder.name(each.receiver())))
                .toList();
        recorder.add(new Inspected(recorder.now(), name, reminders, deadLetters));
    }

    private boolean visit(Trace trace, BiConsumer<String, ActorRef> task) {
        var names = new TreeSet<String>();
        trace.all(Effect.class).forEach(each -> names.add(each.handler()));
        trace.all(Spawned.class).stream()
                .map(Spawned::actor)
                .filter(each -> !each.equals(Program.READ_ONLY) && each.startsWith("worker"))
                .forEach(names::add);
        boolean allResponded = true;
        for (var name : names.descendingSet()) {
            try {
                task.accept(name, find(name));
            } catch (CompletionException _) {
                allResponded = false;
            }
        }
        return allResponded;
    }

    private ActorRef find(String name) {
        var top = application.worker(application.node(0), Program.topLevel(name));
        return name.equals(Program.topLevel(name))
                ? top
                : ask(Program.topLevel(name), () -> client().findChild(top).thenApply(ActorRef.class::cast));
    }

    private Client client() {
        return application.client(application.node(0));
    }

    private <T> T ask(String name, Supplier<CompletableFuture<T>> ask) {
        return await(application.submit(application.node(0), name, ask));
    }

    /** Has a timeout of its own, because that of an ask doesn't cover the wait for room in the mailbox. */
    private <T> T await(CompletableFuture<T> reply) {
        for (long pause = 1; !reply.isDone() && pause < Client.ASK_TIMEOUT.toMillis(); pause *= 2) {
            deployment.advance(pause);
        }
        reply.completeExceptionally(new TimeoutException());
        return reply.join();
    }
}
