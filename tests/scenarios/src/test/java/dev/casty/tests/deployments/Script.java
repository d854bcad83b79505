package dev.casty.tests.deployments;

import dev.casty.ActorContext;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/** The bodies of the generated actors' handlers. Thread-safe. */
public final class Script {
    /** The work of one handler. */
    interface Task {
        /** Returns the messages and events that the handler sends. */
        List<Object> run(Object actor, ActorContext<?> ctx);
    }

    private final AtomicInteger count = new AtomicInteger();
    private final Map<Integer, Task> tasks = new ConcurrentHashMap<>();
    private final Map<String, Predicate<Object>> receivers = new ConcurrentHashMap<>();

    int add(Task task) {
        int number = count.incrementAndGet();
        tasks.put(number, task);
        return number;
    }

    void receive(String actorClass, Predicate<Object> receiver) {
        receivers.put(actorClass, receiver);
    }

    /** Runs a task within a handler, and returns the messages and events to send. */
    public List<Object> run(int task, Object actor, ActorContext<?> ctx) {
        return Objects.requireNonNull(tasks.remove(task)).run(actor, ctx);
    }

    /** Reports a message, and returns whether its handler takes it now. */
    public boolean accepts(Object message) {
        var actor = message.getClass().getNestHost().getSimpleName();
        return Objects.requireNonNull(receivers.get(actor)).test(message);
    }
}
