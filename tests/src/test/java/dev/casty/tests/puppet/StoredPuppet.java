package dev.casty.tests.puppet;

import dev.casty.ReplyTo;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** A durable {@link Puppet}. Its messages refer to the test's code by number, so they can be stored and sent. */
@Actor
@Durable
public class StoredPuppet {
    private static final Map<Integer, Action> ACTIONS = new ConcurrentHashMap<>();
    private static final Map<Integer, ReplyTo<String>> HELD = new ConcurrentHashMap<>();
    private static final AtomicInteger LAST_ACTION = new AtomicInteger();

    /** Code to run in a handler. */
    @FunctionalInterface
    public interface Action {
        void run(StoredPuppetContext context) throws Throwable;
    }

    /** Changes the state, and runs an action. */
    public record Run(int action) {}

    /** Is not answered until the test calls {@link #answer}. */
    public record Hold(int slot) {}

    /** Stores refs, and replies with all that it has. */
    public record Keep(List<StoredPuppetRef> refs) {}

    int runs;
    List<StoredPuppetRef> kept = new ArrayList<>();

    /** Returns a message that runs the action. */
    public static Run run(Action action) {
        int number = LAST_ACTION.incrementAndGet();
        ACTIONS.put(number, action);
        return new Run(number);
    }

    /** Returns a message with an unused slot. */
    public static Hold hold() {
        return new Hold(LAST_ACTION.incrementAndGet());
    }

    @On
    void onRun(Run message, StoredPuppetContext ctx) throws Throwable {
        runs++;
        Objects.requireNonNull(ACTIONS.get(message.action())).run(ctx);
    }

    @On
    void onHold(Hold message, ReplyTo<String> replyTo) {
        HELD.put(message.slot(), replyTo);
    }

    @On
    List<StoredPuppetRef> onKeep(Keep message) {
        kept.addAll(message.refs());
        return List.copyOf(kept);
    }

    /** Answers a {@link Hold} that has been handled. */
    public static void answer(Hold message, String reply) {
        Objects.requireNonNull(HELD.remove(message.slot())).send(reply);
    }
}
