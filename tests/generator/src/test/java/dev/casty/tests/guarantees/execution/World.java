package dev.casty.tests.guarantees.execution;

import dev.casty.ActorSystem;
import dev.casty.AskTimeoutException;
import dev.casty.Cancellable;
import dev.casty.tests.guarantees.pools.JobLog;
import dev.casty.tests.guarantees.program.Command;
import dev.casty.tests.guarantees.program.Program;
import dev.casty.tests.guarantees.program.Release;
import dev.casty.tests.guarantees.release.ReleaseLoader;
import dev.casty.tests.guarantees.release.Style;
import dev.casty.tests.guarantees.subscriptions.ListenerLog;
import dev.casty.tests.guarantees.trace.Observation.Called;
import dev.casty.tests.guarantees.trace.Observation.Unexpected;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;

/** Everything outside the actors: the program, the recorder and the external system. All nodes share one instance. */
public final class World {
    private final Program program;
    private final Style style;
    private final Recorder recorder;
    private final SimulatedOutbox outbox;
    private final Map<Release, Client> clients = new ConcurrentHashMap<>();
    private final Map<ActorSystem, Cancellable> listeners = new ConcurrentHashMap<>();
    private final Map<ActorSystem, WitnessRef> witnesses = new ConcurrentHashMap<>();
    private final Map<Integer, Integer> handlerFailures = new ConcurrentHashMap<>();
    private final Map<Integer, Integer> callFailures = new ConcurrentHashMap<>();
    private final JobLog jobs = new JobLog();
    private final ListenerLog subscribers = new ListenerLog();
    private final AtomicInteger callers = new AtomicInteger();
    private final List<Runnable> tasks = new CopyOnWriteArrayList<>();
    private final Map<Object, List<Cancellable>> timers = Collections.synchronizedMap(new IdentityHashMap<>());
    private final Map<List<Object>, Object> behaviors = new ConcurrentHashMap<>();
    private final BiConsumer<Duration, Runnable> scheduler;
    private volatile boolean externalOutage;
    private volatile boolean isRepaired;

    /** The scheduler runs tasks outside the nodes. */
    World(Program program, Style style, Recorder recorder, BiConsumer<Duration, Runnable> scheduler) {
        this.scheduler = scheduler;
        this.program = program;
        this.style = style;
        this.recorder = recorder;
        outbox = new SimulatedOutbox(this);
    }

    SimulatedOutbox outbox() {
        return outbox;
    }

    public Program program() {
        return program;
    }

    public Recorder recorder() {
        return recorder;
    }

    public JobLog jobs() {
        return jobs;
    }

    public ListenerLog subscribers() {
        return subscribers;
    }

    ReleaseLoader loader(Release release) {
        return ReleaseLoader.of(release, program.retryLimit(), style);
    }

    Client client(Release release) {
        return clients.computeIfAbsent(release, _ -> {
            try {
                return loader(release)
                        .loadClass(ReleaseLoader.PACKAGE + ".TypedClient")
                        .asSubclass(Client.class)
                        .getConstructor(Recorder.class)
                        .newInstance(recorder);
            } catch (ReflectiveOperationException e) {
                throw new LinkageError("the release " + release + " has no client", e);
            }
        });
    }

    /** Observes a system. Actors call this too, because they may start before a joining node is returned. */
    public void attach(ActorSystem system) {
        if (!witnesses.containsKey(system)) {
            listeners.computeIfAbsent(system, _ -> system.listen(new EventRecorder(recorder)));
            witnesses.put(system, system.actor("witness", WitnessRef.spec()));
        }
    }

    /** Ignores the further events of a system, as if its process had been killed. */
    void detach(ActorSystem system) {
        listeners.get(system).cancel();
    }

    /** Sends a plain message from the current handler. */
    public void send(ActorSystem system, int attempt) {
        witnesses.get(system).send(new Witness.Notice(attempt));
    }

    /** Blocks the current handler, in a way that works in virtual time too. */
    public void block(ActorSystem system, int millis) {
        try {
            witnesses.get(system).ask(new Witness.Ignore(), Duration.ofMillis(millis));
        } catch (AskTimeoutException expected) {
            // The witness never replies.
        }
    }

    /** Returns a stage that the external system completes after the given time. */
    public CompletableFuture<Boolean> after(int millis) {
        var stage = new CompletableFuture<Boolean>();
        scheduler.accept(Duration.ofMillis(millis), () -> stage.complete(true));
        return stage;
    }

    /**
     * Returns the timers that an instance has set. A field for them would be derived state, which changes what a
     * rollback does.
     */
    public List<Cancellable> timers(Object instance) {
        return timers.computeIfAbsent(instance, _ -> new ArrayList<>());
    }

    /** Runs a task on a thread of the system. */
    void fork(ActorSystem system, Runnable task) {
        tasks.add(task);
        system.actor(CallerRef.spec()).send(new Caller.Run(tasks.size() - 1));
    }

    void runTask(int number) {
        try {
            tasks.get(number).run();
        } catch (RuntimeException e) {
            unexpected(e);
        }
    }

    /** Checks that no rollback has replaced a behavior of an instance, because its callbacks would still change the old one. */
    public void requireSameBehavior(Object instance, int since, Object behavior) {
        if (behaviors.computeIfAbsent(List.of(instance, since), _ -> behavior) != behavior) {
            unexpected(new IllegalStateException("a rollback has replaced the behavior of attempt " + since));
        }
    }

    /** Reports an exception that would otherwise look like an injected failure, and make a program test nothing. */
    public void unexpected(RuntimeException exception) {
        recorder.add(new Unexpected(recorder.now(), exception.toString()));
    }

    /** Whether the handler of an effect has yet to fail the given number of times. Counts the failure. */
    public boolean handlerFails(int effect, int failures) {
        boolean isFixed = isRepaired && failures == Command.ALWAYS;
        return handlerFailures.merge(effect, 1, Integer::sum) <= failures && !isFixed;
    }

    /** Whether the handler of an effect still refuses it, if it has a command to do so. */
    public boolean refuses(int effect) {
        return !isRepaired || !recorder.effect(effect).isNeverGivenUp();
    }

    /** Repairs the handlers of the effects that would otherwise be retried forever. */
    void repairHandlers() {
        isRepaired = true;
    }

    /** Numbers the instances of the actors that call the external system, in the order of their creation. */
    public int nextCaller() {
        return callers.incrementAndGet();
    }

    /** Calls the external system on behalf of a non-durable actor, and returns whether the call has succeeded. */
    public boolean call(String actor, int instance, int effect, String deliveryId) {
        int failures = ((Command.Call) recorder.effect(effect).command()).failures();
        boolean succeeds = !externalOutage && callFailures.merge(effect, 1, Integer::sum) > failures;
        recorder.add(new Called(recorder.now(), actor, instance, effect, deliveryId, succeeds));
        return succeeds;
    }

    /** Fails the current handler while the external system is down. */
    public void requireExternalSystem() {
        if (externalOutage) {
            throw new InjectedFailure(false);
        }
    }

    void externalOutage(boolean on) {
        externalOutage = on;
    }
}
