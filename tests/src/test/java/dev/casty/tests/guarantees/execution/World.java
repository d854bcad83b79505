package dev.casty.tests.guarantees.execution;

import dev.casty.ActorSystem;
import dev.casty.AskTimeoutException;
import dev.casty.tests.guarantees.program.Program;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/** Everything outside the actors: the program, the recorder and the external system. All nodes share one instance. */
final class World {
    private final Program program;
    private final Recorder recorder;
    private final Map<ActorSystem, WitnessRef> witnesses = new IdentityHashMap<>();
    private final Map<Integer, Integer> handlerFailures = new HashMap<>();
    private final Map<Integer, Integer> callFailures = new HashMap<>();
    private final List<Runnable> tasks = new ArrayList<>();
    private boolean externalOutage;

    World(Program program, Recorder recorder) {
        this.program = program;
        this.recorder = recorder;
    }

    Program program() {
        return program;
    }

    Recorder recorder() {
        return recorder;
    }

    /** Observes a system. Actors call this too, because they may start before a joining node is returned. */
    void attach(ActorSystem system) {
        if (!witnesses.containsKey(system)) {
            system.listen(new EventRecorder(recorder));
            witnesses.put(system, system.actor("witness", WitnessRef.spec()));
        }
    }

    /** Sends a plain message from the current handler. */
    void send(ActorSystem system, int attempt) {
        witnesses.get(system).send(new Witness.Notice(attempt));
    }

    /** Blocks the current handler in virtual time. */
    void block(ActorSystem system, int millis) {
        try {
            witnesses.get(system).ask(new Witness.Ignore(), Duration.ofMillis(millis));
        } catch (AskTimeoutException expected) {
            // The witness never replies.
        }
    }

    /** Runs a task on a simulated thread of its own. */
    void fork(ActorSystem system, Runnable task) {
        tasks.add(task);
        system.actor(CallerRef.spec()).send(new Caller.Run(tasks.size() - 1));
    }

    Runnable task(int number) {
        return tasks.get(number);
    }

    /** Whether the handler of an effect has yet to fail the given number of times. Counts the failure. */
    boolean handlerFails(int effect, int failures) {
        return handlerFailures.merge(effect, 1, Integer::sum) <= failures;
    }

    boolean callFails(int effect, int failures) {
        return externalOutage || callFailures.merge(effect, 1, Integer::sum) <= failures;
    }

    void externalOutage(boolean on) {
        externalOutage = on;
    }
}
