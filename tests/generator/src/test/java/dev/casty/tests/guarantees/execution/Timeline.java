package dev.casty.tests.guarantees.execution;

import dev.casty.tests.guarantees.program.Action;
import dev.casty.tests.guarantees.program.Command;
import dev.casty.tests.guarantees.program.Fault;
import dev.casty.tests.guarantees.program.Program;
import dev.casty.tests.guarantees.trace.Observation.Injected;
import dev.casty.tests.guarantees.trace.Observation.Respawned;
import dev.casty.tests.guarantees.trace.Observation.StepBegan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/** Plays the actions of a program, and ends each fault and transaction when its time is up. */
final class Timeline {
    private static final long JUMP_MILLIS =
            Duration.ofMinutes(Program.CLOCK_JUMP_MINUTES).toMillis();

    private record Active(Action action, long untilMillis, Runnable end) {}

    private final Deployment deployment;
    private final Application application;
    private final World world;
    private final Drivers drivers;
    private final Operator operator;
    private final Rollout rollout;
    private final List<Active> active = new ArrayList<>();
    private final List<EventReader> readers = new ArrayList<>();

    /** The tasks that send the {@code once} requests again. */
    private final List<Runnable> repetitions = new ArrayList<>();

    Timeline(Deployment deployment, Application application, Drivers drivers, World world) {
        this.drivers = drivers;
        this.deployment = deployment;
        this.application = application;
        this.world = world;
        operator = new Operator(world);
        rollout = new Rollout(deployment, world.recorder());
    }

    /** Returns when all actions have run and all faults have ended. */
    void play() {
        world.program().actions().forEach(this::perform);
        while (!active.isEmpty()) {
            endNext();
        }
        if (world.program().isSerial()) {
            advanceTo(now() + Action.Step.MILLIS);
        }
        if (rollout.finish()) {
            application.pollOutbox();
        }
        operator.finish(deployment);
        repetitions.forEach(Runnable::run);
        readers.forEach(each -> each.endUnlessOn(deployment.nodes()));
    }

    private EventReader follow(Action.Follow follow) {
        var node = application.node(follow.node());
        var events = application.client(node).events(application.worker(node, follow.actor()));
        return EventReader.follow(world.recorder(), node, follow.actor(), events);
    }

    private void perform(Action action) {
        switch (action) {
            case Action.Ask ask -> {
                var _ = ask(ask.node(), ask.actor(), ask.commands());
            }
            case Action.Respawn respawn -> respawn(respawn);
            case Action.AskOnce ask -> {
                repetitions.add(application.once(ask));
                repetitions.forEach(Runnable::run);
            }
            case Action.Query query -> application.query(application.node(query.node()));
            case Action.Follow follow -> readers.add(follow(follow));
            case Action.Repair repair -> operator.start(application.node(repair.node()), repair);
            case Action.Deploy deploy -> rollout.deploy(deploy);
            case Action.Shop shop -> drivers.shop().trade(application.node(shop.node()), shop);
            case Action.Bank errand -> drivers.bank().start(application.node(errand.node()), errand);
            case Action.Atomic atomic -> application.transact(atomic);
            case Action.Step step -> step(step);
            case Action.Flood flood -> flood(flood);
            case Action.Jobs jobs -> drivers.pool().submit(application.node(jobs.node()), jobs);
            case Action.Order order -> drivers.pool().order(application.node(order.node()), order.way());
            case Action.Publish publish -> drivers.subscriptions().publish(application.node(publish.node()), publish);
            case Action.Poke poke -> drivers.subscriptions().poke(application.node(poke.node()), poke);
            case Action.StartSchedules() -> drivers.schedules().start();
            case Action.AwaitMinute(int offset) ->
                advanceTo(now() + drivers.schedules().millisUntil(offset));
            case Action.Budget budget -> deployment.memoryBudget(budget.bytes());
            case Action.Wait wait -> advanceTo(now() + wait.millis());
            case Action.Inject inject -> inject(inject);
            case Action.Enqueue enqueue -> enqueue(enqueue);
        }
        application.pollOutbox();
    }

    private CompletableFuture<?> ask(int number, String actor, List<Command> commands) {
        var node = application.node(number);
        return application.ask(node, actor, application.worker(node, actor), commands);
    }

    /** Each request spawns the actors that it mentions. */
    private void respawn(Action.Respawn respawn) {
        var tell = new Command.Tell(Action.Respawn.ACTOR, List.of(new Command.Change()));
        var watch = new Command.Watch(Action.Respawn.ACTOR, List.of());
        advanceTo(Math.max(Program.REBALANCING_MILLIS, now()));
        var _ = ask(respawn.node(), Action.Respawn.USER, List.of(tell));
        advanceTo(now() + Action.Respawn.MILLIS);

        var deletion = ask(respawn.deletingNode(), Action.Respawn.ACTOR, List.of(new Command.Delete()));
        long end = now() + Action.Respawn.MILLIS;
        while (!deletion.isDone() && now() < end) {
            advanceTo(now() + 1);
        }
        var deleted = world.recorder().now();
        boolean isAcknowledged = deletion.state() == Future.State.SUCCESS;
        var _ = ask(respawn.node(), Action.Respawn.USER, List.of(watch, tell));
        advanceTo(now() + Action.Respawn.MILLIS);
        if (isAcknowledged) {
            world.recorder().add(new Respawned(world.recorder().now(), deleted));
        }
    }

    /** Lets a new cluster spread its shards first, because that moves actors. */
    private void step(Action.Step step) {
        int millis = Action.Step.MILLIS;
        advanceTo(Math.max(Program.REBALANCING_MILLIS, (now() / millis + 1) * millis));
        world.recorder().add(new StepBegan(world.recorder().now(), step));
        if (step.action() instanceof Action.AskOnce ask) {
            application.once(ask).run();
        } else {
            perform(step.action());
        }
    }

    private void flood(Action.Flood flood) {
        for (int left = flood.requests(); left > 0; left--) {
            drivers.floods().request(flood);
            advanceTo(now() + flood.gapMillis());
        }
    }

    private void enqueue(Action.Enqueue enqueue) {
        var end = application.begin(enqueue);
        if (enqueue.millis() == 0) {
            end.run();
        } else {
            endLater(enqueue, enqueue.millis(), end);
        }
    }

    /** Skips a fault that is already active, and a second rewind while one is pending. */
    private void inject(Action.Inject inject) {
        var fault = inject.fault();
        if (active.stream()
                .anyMatch(each -> each.action() instanceof Action.Inject other
                        && (other.fault() == fault || (other.fault().rewinds() && fault.rewinds())))) {
            return;
        }
        world.recorder().add(new Injected(world.recorder().now(), fault));
        endLater(inject, inject.millis(), start(inject));
    }

    private void endLater(Action action, int millis, Runnable end) {
        active.add(new Active(action, now() + millis, end));
        active.sort(Comparator.comparingLong(Active::untilMillis));
    }

    private Runnable start(Action.Inject inject) {
        if (inject.fault() == Fault.EXTERNAL_OUTAGE) {
            world.externalOutage(true);
            return () -> world.externalOutage(false);
        }
        if (inject.fault() == Fault.CLOCK_JUMP) {
            long jump = inject.target() == 0 ? -JUMP_MILLIS : JUMP_MILLIS;
            moveClock(jump);
            return () -> moveClock(-jump);
        }
        return deployment.inject(inject);
    }

    private void moveClock(long byMillis) {
        world.recorder().clockMoved(byMillis);
        deployment.moveClock(byMillis);
    }

    private void advanceTo(long millis) {
        while (!active.isEmpty() && active.getFirst().untilMillis() <= millis) {
            endNext();
        }
        deployment.advance(Math.max(0, millis - now()));
    }

    private void endNext() {
        var next = active.removeFirst();
        deployment.advance(Math.max(0, next.untilMillis() - now()));
        next.end().run();
        application.pollOutbox();
    }

    private long now() {
        return world.recorder().now().millis();
    }
}
