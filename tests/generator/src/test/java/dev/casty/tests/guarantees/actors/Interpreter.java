package dev.casty.tests.guarantees.actors;

import dev.casty.Cancellable;
import dev.casty.tests.guarantees.execution.Declined;
import dev.casty.tests.guarantees.execution.InjectedFailure;
import dev.casty.tests.guarantees.execution.World;
import dev.casty.tests.guarantees.program.Command;
import dev.casty.tests.guarantees.program.Program;
import dev.casty.tests.guarantees.trace.Moment;
import dev.casty.tests.guarantees.trace.Observation.Attempt;
import dev.casty.tests.guarantees.trace.Observation.Limited;
import dev.casty.tests.guarantees.trace.Observation.Result;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Runs the commands of one message in a worker's handler, and records the attempt. */
final class Interpreter {
    private final Worker worker;
    private final WorkerContext ctx;
    private final World world;
    private final int effect;
    private final @Nullable Peers peers;
    private final Moment begin;
    private int emitted;
    private Result result = Result.FAILED;
    private @Nullable Cargo cargo;

    Interpreter(Worker worker, WorkerContext ctx, World world, int effect, @Nullable Peers peers) {
        this.worker = worker;
        this.ctx = ctx;
        this.world = world;
        this.effect = effect;
        this.peers = peers;
        begin = world.recorder().now();
    }

    /** Runs the body of the effect, and returns the id of the attempt. */
    int run() {
        return run(world.recorder().effect(effect).command().body());
    }

    /** Like {@link #run()}, for a message that has a cargo. */
    int run(Cargo received) {
        cargo = received;
        received.report(world.recorder());
        return run();
    }

    int run(List<Command> commands) {
        int parent = worker.head;
        boolean hasId = effect != 0 && !world.recorder().effect(effect).isInMemory();
        var deliveryId = hasId ? ctx.deliveryId().orElse("") : "";

        try {
            result = interpret(commands);
            return begin.id();
        } catch (IllegalArgumentException | IllegalStateException | NullPointerException e) {
            world.unexpected(e);
            throw e;
        } finally {
            world.recorder().add(new Attempt(begin, worker.name, parent, effect, commands, result, deliveryId));
        }
    }

    private Result interpret(List<Command> commands) {
        if (world.recorder().isFull()) {
            return Result
                    .HANDLED; // The run has failed. Doing nothing ends a livelock long before the simulation would.
        }
        boolean refuses = effect != 0 && world.refuses(effect);
        if (commands.contains(new Command.Refuse()) && refuses) {
            ctx.refuse(new InjectedFailure(true));
            return Result.REFUSED;
        }
        // Set before any command can throw, so that a missing rollback shows in the state.
        worker.head = begin.id();
        if (commands.contains(new Command.Stash()) && !worker.hasUnstashed) {
            ctx.stash();
            return Result.STASHED;
        }
        // Plain messages are sent last, because blocking would release them before the commit.
        boolean blocks = commands.stream().anyMatch(Command.Block.class::isInstance);
        commands.stream()
                .sorted(Comparator.comparing(each -> blocks && each instanceof Command.Tell))
                .forEachOrdered(this::execute);
        // A deletion leaves no state that could prove its commit.
        if (commands.contains(new Command.Send()) || commands.contains(new Command.Delete())) {
            world.send(ctx.system(), begin.id());
        }
        if (refuses && commands.contains(new Command.Decline(true))) {
            result = Result.REFUSED;
            throw new Declined();
        } else if (refuses && commands.contains(new Command.Decline(false))) {
            ctx.refuse(new Declined());
            return Result.REFUSED;
        }
        return Result.HANDLED;
    }

    private void execute(Command command) {
        switch (command) {
            case Command.Change _ -> worker.changes.add(begin.id());
            case Command.Carry _ -> worker.kept = Optional.ofNullable(cargo);
            case Command.Deliver deliver -> deliver(deliver);
            case Command.Invoke invoke -> invoke(invoke);
            case Command.Spawn spawn ->
                deliver(spawn, worker.name + "/" + Program.CHILD, ctx.deliverTo(worker.child(ctx)));
            case Command.Call call -> call(call);
            case Command.Remind remind -> remind(remind);
            case Command.Cancel cancel -> ctx.cancelReminder(cancel.name());
            case Command.Unstash _ -> {
                worker.hasUnstashed = true;
                ctx.unstashAll();
            }
            case Command.Become _ -> worker.deaf(true, ctx);
            case Command.Unbecome _ -> worker.deaf(false, ctx);
            case Command.Throw failure -> {
                if (world.handlerFails(effect, failure.failures())) {
                    var message = world.recorder().effect(effect);
                    throw new InjectedFailure(!message.isRequest() && !message.isInMemory());
                }
            }
            case Command.Block block -> world.block(ctx.system(), block.millis());
            case Command.Emit _ -> ctx.emit(new Worker.Happened(begin.id(), emitted++));
            case Command.Stop _ -> ctx.stop();
            case Command.Delete _ -> ctx.deleteState();
            case Command.Watch watch when watch.target().equals(worker.name) -> {} // an actor can't watch itself
            case Command.InMemory work -> start(work);
            case Command.Unwatch unwatch -> ctx.unwatch(peers.workers().get(unwatch.target()));
            case Command.CancelTimers _ -> world.timers(worker).forEach(Cancellable::cancel);
            case Command.StopChild _ -> ctx.children().forEach(ctx::stop);
            case Command.Decline _ -> {}
            case Command.Defer _ -> {}
            case Command.Send _ -> {}
            case Command.Stash _ -> {}
            case Command.Refuse _ -> {}
        }
    }

    private void start(Command.InMemory work) {
        int id = create(work instanceof Command.Tell tell ? tell.receiver() : worker.name, work);
        var signal = new Worker.Signal(id, peers);
        switch (work) {
            case Command.Tell tell -> freshRef(tell.receiver()).send(new Worker.Signal(id, peers));
            case Command.Schedule timer ->
                world.timers(worker).add(ctx.schedule(Duration.ofMillis(timer.millis()), signal));
            case Command.Watch watch -> ctx.watch(peers.workers().get(watch.target()), signal);
            case Command.Pipe pipe ->
                ctx.pipeToSelf(
                        world.after(pipe.millis()), (self, done) -> worker.signal(signal, ctx), (self, failure) -> {});
        }
    }

    /** A new ref to a keyed actor doesn't know its route yet. */
    private WorkerRef freshRef(String name) {
        return name.endsWith(Program.KEYED)
                ? WorkerRef.of(ctx, Program.keyOf(name), 0)
                : peers.workers().get(name);
    }

    private void deliver(Command.Deliver deliver) {
        var name = deliver.receiver();
        switch (deliver.terms()) {
            case PLAIN -> deliver(deliver, name, ctx.deliverTo(peers.workers().get(name)));
            case COMPENSATION ->
                deliver(deliver, name, ctx.compensate(peers.workers().get(name)));
            case IF_EXISTS ->
                deliver(deliver, name, ctx.deliverToExisting(peers.workers().get(name)));
            case EVENT -> {
                int id = create(name, deliver);
                ctx.emit(new Worker.Published(Program.keyOf(name), 0, begin.id(), emitted++, id, peers, cargo(id)));
            }
        }
    }

    private void deliver(Command.WithBody command, String name, WorkerRef receiver) {
        int id = create(name, command);
        if (Worker.DELIVERY_ATTEMPTS > 0) {
            world.recorder().add(new Limited(world.recorder().now(), id, Worker.DELIVERY_ATTEMPTS));
        }
        receiver.send(new Worker.Delivery(id, peers, cargo(id)));
    }

    private void invoke(Command.Invoke invoke) {
        int id = create(invoke.receiver(), invoke);
        var receiver = peers.workers().get(invoke.receiver());
        var timeout = Duration.ofMillis(invoke.millis());
        worker.openCalls.add(id);
        if (timeout.isZero() && invoke.isDeferred()) {
            ctx.call(receiver, new Worker.DeferredInvocation(id, peers, cargo(id)));
        } else if (timeout.isZero()) {
            ctx.call(receiver, new Worker.Invocation(id, peers, cargo(id)));
        } else if (invoke.isDeferred()) {
            ctx.call(receiver, new Worker.DeferredInvocation(id, peers, cargo(id)), timeout);
        } else {
            ctx.call(receiver, new Worker.Invocation(id, peers, cargo(id)), timeout);
        }
    }

    private void call(Command.Call call) {
        int id = create(call.style() == Command.Style.EVENT ? OldExporter.NAME : Program.GATEWAY, call);
        switch (call.style()) {
            case BLOCKING -> ctx.deliverTo(peers.gateway()).send(new Gateway.BlockingCall(id, peers));
            case COMPENSATION -> ctx.compensate(peers.gateway()).send(new Gateway.BlockingCall(id, peers));
            case STAGE -> ctx.deliverTo(peers.gateway()).send(new Gateway.StageCall(id, peers));
            case ONE_WAY -> ctx.deliverTo(peers.gateway()).send(new Gateway.OneWayCall(id));
            case EVENT -> ctx.emit(new Worker.Exported(begin.id(), emitted++, id));
        }
    }

    private void remind(Command.Remind remind) {
        int id = create(worker.name, remind);
        var time = Duration.ofMillis(remind.millis());
        if (peers == null) {
            ctx.remindEvery(remind.name(), time, new Worker.Tick(id));
        } else if (remind.repeats()) {
            ctx.remindEvery(remind.name(), time, new Worker.Reminder(id, peers, cargo(id)));
        } else {
            ctx.remind(remind.name(), time, new Worker.Reminder(id, peers, cargo(id)));
        }
    }

    private Cargo cargo(int id) {
        return Cargo.of(id, world.recorder());
    }

    private int create(String receiver, Command.WithBody command) {
        return world.recorder().create(begin.id(), worker.name, receiver, command);
    }
}
