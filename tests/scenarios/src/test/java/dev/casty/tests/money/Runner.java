package dev.casty.tests.money;

import dev.casty.ActorSystem;
import dev.casty.Health;
import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.EffectReport;
import dev.casty.inspect.Operations;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import dev.casty.tests.money.Observation.Ending;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs one program in a simulation of its own.  */
final class Runner {
    private static final Duration COMMIT = Duration.ofMillis(100);
    private static final Duration LATEST_CRASH = Duration.ofSeconds(5);
    private static final Duration CLIENT_BACKOFF = Duration.ofSeconds(40);
    private static final Duration END = Duration.ofMinutes(11);

    private final Simulation simulation;
    private final Client client;
    private final Program program;
    private final Faults faults;
    private final World world;
    private final List<String> holds = new ArrayList<>();
    private final List<String> hazards = new ArrayList<>();
    private boolean isRefusedBeforeCrash;

    /** The running system, for the ledger, which actors use on their own threads. */
    private volatile @Nullable ActorSystem running;

    private Runner(Simulation simulation, Client client, Program program, Faults faults) {
        this.simulation = simulation;
        this.client = client;
        this.program = program;
        this.faults = faults;
        world = World.install(faults, simulation::now);
    }

    static Observation run(Client client, Program program, Faults faults) {
        var result = new CompletableFuture<Observation>();
        try {
            Simulation.run(
                    program.seed(),
                    new MemoryJournal(),
                    simulation -> result.complete(new Runner(simulation, client, program, faults).play()));
        } catch (AssertionError e) {
            throw new AssertionError("the simulation of " + program + " failed with " + faults, e);
        }
        return result.resultNow();
    }

    private Observation play() {
        Ledger ledger = (id, account, euros) ->
                world.around(account, () -> client.change(Objects.requireNonNull(running), id, account, euros));
        simulation.provide(World.class, world).provide(Ledger.class, ledger).slowDisk(COMMIT, COMMIT);
        var reply = start();
        if (reachesCrash()) {
            isRefusedBeforeCrash = world.hasRefused();
            collectHazards();
            simulation.setClock(faults.downtime());
            simulation.crash();
            reply = start();
        }
        simulation.advance(CLIENT_BACKOFF);
        if (program instanceof HandlerProgram handler && handler.habit() == HandlerProgram.Habit.POLLS) {
            client.deposit(simulation.system());
        }
        while (simulation.now().compareTo(END) < 0) {
            if (reply.isCompletedExceptionally() && !world.hasRefused()) {
                reply = start();
            }
            simulation.advance(CLIENT_BACKOFF);
        }
        if (reply.isCompletedExceptionally() && !world.hasRefused()) {
            holds.add(reply.exceptionNow().toString());
        }
        return observe();
    }

    private CompletableFuture<?> start() {
        var system = simulation.system();
        running = system;
        return switch (program) {
            case HandlerProgram handler ->
                client.trigger(system, handler.name(), handler.trigger()).toCompletableFuture();
            case SagaProgram saga -> {
                var reply = client.ask(system, saga.name(), Client.Request.START);
                if (saga.awaits() && !faults.refusing().equals(SagaProgram.APPROVER)) {
                    var _ = client.ask(system, saga.name(), Client.Request.APPROVE);
                }
                yield reply.toCompletableFuture();
            }
        };
    }

    /** Advances in steps that are shorter than a commit, so that the turn that reaches the site is still uncommitted. */
    private boolean reachesCrash() {
        while (!faults.crashing().isEmpty()
                && !world.isCrashDue()
                && simulation.now().compareTo(LATEST_CRASH) < 0) {
            simulation.advance(COMMIT.dividedBy(2));
        }
        return world.isCrashDue();
    }

    private Observation observe() {
        var system = simulation.system();
        var ending = program instanceof SagaProgram ? sagaEnding() : handlerEnding();
        var balances = new TreeMap<String, Long>();
        for (var each : program.plan().keySet()) {
            long stored = each.equals(HandlerProgram.CASH) ? client.cash(system) : client.balance(system, each);
            balances.put(each, stored + world.bankBalance(each));
        }
        system.inspector().stuckEffects().forEach(each -> holds.add(each.toString()));
        collectHazards();
        var reports = program instanceof SagaProgram
                ? system.health().reasons().stream().map(Health.Reason::text).toList()
                : Stream.concat(hazards.stream(), deadLetters().stream()).toList();
        return new Observation(ending, balances, holds, hazards, reports, isRefusedBeforeCrash);
    }

    private Ending sagaEnding() {
        var status = simulation.await(client.ask(simulation.system(), program.name(), Client.Request.STATUS));
        if (status.needsOperator()) {
            holds.add(status.reason());
        }
        return switch (status.phase()) {
            case COMPLETED -> Ending.COMPLETED;
            case UNDONE -> Ending.UNDONE;
            case RUNNING, UNDOING -> Ending.UNFINISHED;
        };
    }

    private Ending handlerEnding() {
        if (client.hasPaid(simulation.system())) {
            return Ending.COMPLETED;
        }
        return world.hasRefused() ? Ending.UNDONE : Ending.UNFINISHED;
    }

    private void collectHazards() {
        simulation.system().health().reasons().stream()
                .map(Health.Reason::text)
                .filter(each -> each.contains("may lose or duplicate data") || each.contains("Casty has rejected"))
                .forEach(hazards::add);
    }

    private List<String> deadLetters() {
        var filter = EffectFilter.all().withStatus(EffectReport.Status.DEAD_LETTER);
        var page = simulation.await(
                simulation.system().inspector().operations().effects(filter, "", Operations.MAX_LIMIT));
        return page.effects().stream()
                .map(each -> each.message() + " to " + each.receiver() + ": " + each.lastError())
                .toList();
    }
}
