package dev.casty.runtime.cell;

import dev.casty.inspect.ActorReport.Failure;
import dev.casty.inspect.ActorReport.Timer;
import dev.casty.inspect.ActorSummary;
import dev.casty.inspect.StateField;
import dev.casty.runtime.actor.telemetry.Descriptions;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The details of one actor that the inspector can only read on the actor's thread. The static methods also provide
 * the details that any thread may read.
 *
 * @param behaviors the names of its behaviors, from the bottom of the stack to the top
 * @param stashed the number of stashed messages
 * @param state its fields
 * @param stateNote the reason why the state is missing or incomplete
 */
public record CellInspection(
        List<String> behaviors, int stashed, List<Timer> timers, List<StateField> state, String stateNote) {
    /** The result for an actor that did not answer in time. */
    public static final CellInspection NONE = new CellInspection(List.of(), 0, List.of(), List.of(), "");

    /** Inspects an actor between two messages, unless the future is already complete by then. */
    public static void request(Cell actor, CompletableFuture<CellInspection> result) {
        actor.runBetweenMessages(() -> {
            if (!result.isDone()) {
                result.complete(of(actor));
            }
        });
    }

    private static CellInspection of(Cell actor) {
        try {
            return read(actor);
        } catch (RuntimeException | StackOverflowError e) { // from application code that encodes the state
            return new CellInspection(
                    List.of(), 0, List.of(), List.of(), "the state can't be shown: " + Descriptions.describe(e));
        }
    }

    private static CellInspection read(Cell actor) {
        var cold = actor.coldIfAny();
        var instance = actor.instanceIfAny();

        var timers = cold == null ? null : cold.timers;
        var stash = cold == null ? null : cold.stash;
        return new CellInspection(
                actor.behaviors().stream().map(Descriptions::name).toList(),
                stash == null ? 0 : stash.size(),
                timers == null ? List.of() : timers.report(),
                CellRepairs.fieldsOf(actor),
                stateNoteOf(actor, instance));
    }

    private static String stateNoteOf(Cell actor, @Nullable Object instance) {
        if (instance == null) {
            return "the actor currently has no instance";
        }
        return actor.type().durable() ? "" : "only the state of @Durable classes can be read";
    }

    // ---- any thread

    /**
     * Returns the actor's row in a listing.
     *
     * @param isHandling whether a handler of the actor is running
     */
    public static ActorSummary summary(Cell actor, boolean isHandling) {
        var current = isHandling ? actor.current() : null;
        var children = Children.ifAny(actor);
        return new ActorSummary(
                actor.path(),
                actor.type().name(),
                actor.phase(),
                mailboxSize(actor, isHandling),
                current == null ? "" : Descriptions.name(current),
                children != null && !children.isEmpty());
    }

    /** Returns the number of messages in the mailbox, excluding the current message. */
    public static int mailboxSize(Cell actor, boolean isHandling) {
        if (actor.coldIfAny() == null && actor.isIdle()) {
            return 0;
        }
        int mailboxSize = actor.mailboxSize(ActorSummary.MOST_COUNTED);
        return isHandling && mailboxSize > 0 && !actor.isBounded() && actor.current() != null
                ? mailboxSize - 1
                : mailboxSize;
    }

    /** Returns the mailbox's capacity, or 0 if it is unbounded. */
    public static int capacity(Cell actor) {
        var cold = actor.coldIfAny();
        var bounded = cold == null ? null : cold.bounded;
        return bounded == null ? 0 : bounded.capacity();
    }

    /** Returns the failure that the actor has not recovered from, or null. */
    public static @Nullable Failure failure(Cell actor) {
        var last = Supervisor.lastFailure(actor);
        if (last == null) {
            return null;
        }
        var message = last.message();
        return new Failure(Descriptions.describe(last.cause()), message == null ? "" : Descriptions.name(message));
    }

    /** Whether the actor's path or class name contains the text, ignoring case. */
    public static boolean matches(Cell actor, String parent, String text) {
        var name = actor.nameIfAny();
        var path = parent + (name != null && name.indexOf('/') >= 0 ? name : "/" + (name == null ? "$" : name));
        return contains(path, text) || contains(actor.type().name(), text);
    }

    private static boolean contains(String whole, String text) {
        for (int at = 0; at <= whole.length() - text.length(); at++) {
            if (whole.regionMatches(true, at, text, 0, text.length())) {
                return true;
            }
        }
        return false;
    }
}
