package dev.casty.tests.guarantees.actors;

import dev.casty.Behavior;
import dev.casty.ReplyTo;
import dev.casty.Result;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.Ignores;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnResult;
import dev.casty.annotation.OnStart;
import dev.casty.annotation.Provided;
import dev.casty.annotation.RequestRetention;
import dev.casty.tests.guarantees.execution.Client;
import dev.casty.tests.guarantees.execution.Declined;
import dev.casty.tests.guarantees.execution.InjectedFailure;
import dev.casty.tests.guarantees.execution.World;
import dev.casty.tests.guarantees.program.Command;
import dev.casty.tests.guarantees.program.Program;
import dev.casty.tests.guarantees.trace.Observation;
import dev.casty.tests.guarantees.trace.Observation.Spawned;
import dev.casty.tests.guarantees.trace.Observation.Started;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The durable actor of all programs. It passes the commands of each message to an {@link Interpreter}. */
@Actor(refusals = Declined.class)
@Durable
@Keyed(value = "worker", idle = "3s")
@RequestRetention(time = Program.RETENTION_MINUTES + "m")
@Emits(
        value = Worker.Event.class,
        to = {Worker.class, OldExporter.class})
@Ignores({Worker.Happened.class, Worker.Exported.class})
final class Worker {
    record Request(int effect, Peers peers, Cargo cargo) {}

    record Delivery(int effect, Peers peers, Cargo cargo) {}

    record Reply(int effect, Peers peers) {}

    record Reminder(int effect, Peers peers, Cargo cargo) {}

    /** A repeating reminder that was set by the start hook. */
    record Tick(int effect) {}

    record Invocation(int effect, Peers peers, Cargo cargo) {}

    record DeferredInvocation(int effect, Peers peers, Cargo cargo) {}

    /** A request whose handler returns a stage. */
    record DeferredRequest(int effect, Peers peers, Cargo cargo) {}

    /** A plain message, a timer or a notice. */
    record Signal(int effect, Peers peers) {}

    record Read() {}

    record FindChild() {}

    /** The reply to a call, which returns the call's cargo. */
    record Receipt(int attempt, Cargo cargo) {}

    sealed interface Event extends Client.Numbered {}

    record Happened(int attempt, int index) implements Event {}

    /** An event for another worker. The components of its key have the same names as those of the emitter's key. */
    record Published(String name, int version, int attempt, int index, int effect, Peers peers, Cargo cargo)
            implements Event {}

    record Exported(int attempt, int index, int effect) implements Event {}

    /** The limit that this release declares for deliveries, or 0 if it has no {@code @Retry} for them. */
    static final int DELIVERY_ATTEMPTS = 0;

    final String name;
    private final int version;
    private final World world;

    /** The id of the last attempt that changed this state. */
    int head;

    List<Integer> changes = new ArrayList<>();
    Optional<Cargo> kept = Optional.empty();
    boolean hasUnstashed;
    boolean isDeaf;
    boolean hasChild;

    /** The calls that wait for their results. */
    List<Integer> openCalls = new ArrayList<>();

    /** The deferred replies, by the attempt that handled the call. */
    Map<Integer, ReplyTo<Integer>> owed = new LinkedHashMap<>();

    Worker(String name, int version, @Provided World world) {
        // A keyed worker gets only its number.
        this.name = name.matches("\\d") ? "worker-" + name + Program.KEYED : name;
        this.version = version;
        this.world = world;
    }

    @OnStart
    void start(WorkerContext ctx) {
        world.attach(ctx.system());
        if (world.recorder().isFull()) {
            world.block(ctx.system(), Integer.MAX_VALUE); // Ends a restart loop; the run has failed already.
        }
        world.recorder().add(new Started(world.recorder().now(), name, head));
        kept.ifPresent(cargo -> cargo.report(world.recorder()));
        if (hasChild) {
            child(ctx);
        }
        int interval = world.program().setup(name).startReminderMillis();
        if (interval > 0) {
            var remind = new Command.Remind(Command.Remind.ON_START, interval, true, List.of());
            new Interpreter(this, ctx, world, 0, null).run(List.of(remind));
        }
    }

    /** Replies with the id of the attempt. */
    @On
    int request(Request request, WorkerContext ctx) {
        owed.forEach((attempt, replyTo) -> replyTo.send(attempt));
        owed.clear();
        return new Interpreter(this, ctx, world, request.effect(), request.peers()).run(request.cargo());
    }

    @On
    CompletionStage<Integer> deferredRequest(DeferredRequest request, WorkerContext ctx) {
        int attempt = request(new Request(request.effect(), request.peers(), request.cargo()), ctx);
        var defer =
                world.recorder().effect(request.effect()).command().deferral().orElseThrow();
        return defer.fails()
                ? CompletableFuture.failedFuture(new InjectedFailure(false))
                : world.after(defer.millis()).thenApply(_ -> attempt);
    }

    @On
    void signal(Signal signal, WorkerContext ctx) {
        new Interpreter(this, ctx, world, signal.effect(), signal.peers()).run();
    }

    @On
    Receipt invocation(Invocation call, WorkerContext ctx) {
        return new Receipt(
                new Interpreter(this, ctx, world, call.effect(), call.peers()).run(call.cargo()), call.cargo());
    }

    @On
    void deferredInvocation(DeferredInvocation call, ReplyTo<Integer> replyTo, WorkerContext ctx) {
        int attempt = new Interpreter(this, ctx, world, call.effect(), call.peers()).run(call.cargo());
        var body = world.recorder().effect(call.effect()).command().body();
        boolean isStashed = body.contains(new Command.Stash()) && !hasUnstashed;
        if (head == attempt && !isStashed) {
            owed.put(attempt, replyTo);
        }
    }

    @OnResult(Worker.class)
    void invoked(Invocation call, Result<Receipt> result) {
        resolved(call.cargo(), result, receipt -> {
            receipt.cargo().report(world.recorder());
            return receipt.attempt();
        });
    }

    @OnResult(Worker.class)
    void invokedDeferred(DeferredInvocation call, Result<Integer> result) {
        resolved(call.cargo(), result, attempt -> attempt);
    }

    private <R> void resolved(Cargo cargo, Result<R> result, Function<R, Integer> attempt) {
        cargo.report(world.recorder());
        int effect = cargo.effect();
        int reply = result instanceof Result.Done<R> done ? attempt.apply(done.reply()) : 0;
        boolean wasOpen = openCalls.remove(Integer.valueOf(effect));
        var now = world.recorder().now();
        world.recorder().add(new Observation.Resolved(now, effect, reply, result instanceof Result.Refused, wasOpen));
    }

    @On
    void delivery(Delivery delivery, WorkerContext ctx) {
        new Interpreter(this, ctx, world, delivery.effect(), delivery.peers()).run(delivery.cargo());
    }

    @On
    void published(Published event, WorkerContext ctx) {
        new Interpreter(this, ctx, world, event.effect(), event.peers()).run(event.cargo());
    }

    @On
    void reply(Reply reply, WorkerContext ctx) {
        new Interpreter(this, ctx, world, reply.effect(), reply.peers()).run();
    }

    @On
    void reminder(Reminder reminder, WorkerContext ctx) {
        new Interpreter(this, ctx, world, reminder.effect(), reminder.peers()).run(reminder.cargo());
    }

    @On
    void tick(Tick tick, WorkerContext ctx) {
        new Interpreter(this, ctx, world, tick.effect(), null).run();
    }

    @On
    Client.State read(Read query) {
        return new Client.State(world.recorder().now(), head, List.copyOf(changes), version, List.copyOf(openCalls));
    }

    @On
    WorkerRef findChild(FindChild query, WorkerContext ctx) {
        return child(ctx);
    }

    /** Spawns the child. The start hook does so again after a restart, as the guide advises. */
    WorkerRef child(WorkerContext ctx) {
        var child = name + "/" + Program.CHILD;
        hasChild = true;
        world.recorder().add(new Spawned(world.recorder().now(), child));
        return ctx.actor(Program.CHILD, WorkerRef.spec(child, 0));
    }

    void deaf(boolean deaf, WorkerContext ctx) {
        if (deaf && !isDeaf) {
            ctx.become(new Deaf(head));
        } else if (!deaf && isDeaf) {
            ctx.unbecome();
        }
        isDeaf = deaf;
    }

    /** Handles the messages of the application, and one kind of effect that depends on the release. */
    final class Deaf implements Behavior {
        /** The attempt that has pushed this behavior. */
        final int since;

        Deaf(int since) {
            this.since = since;
        }

        @On
        void effect(Published message, WorkerContext ctx) {
            Worker.this.published(message, ctx);
        }

        @On
        int request(Request request, WorkerContext ctx) {
            world.requireSameBehavior(Worker.this, since, this);
            return Worker.this.request(request, ctx);
        }

        @On
        CompletionStage<Integer> deferredRequest(DeferredRequest request, WorkerContext ctx) {
            return Worker.this.deferredRequest(request, ctx);
        }

        @On
        Client.State read(Read query) {
            return Worker.this.read(query);
        }

        @On
        WorkerRef findChild(FindChild query, WorkerContext ctx) {
            return child(ctx);
        }
    }
}
