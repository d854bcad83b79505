package dev.casty.runtime.cell;

import dev.casty.ActorRef;
import dev.casty.ActorSpec;
import dev.casty.ActorStoppedException;
import dev.casty.SystemEvent;
import dev.casty.codec.Surroundings;
import dev.casty.inspect.Phase;
import dev.casty.journal.JournalException;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.cell.Extras.Restart;
import dev.casty.runtime.durable.NoState;
import dev.casty.runtime.durable.Persistence;
import dev.casty.runtime.durable.PersistentActor;
import dev.casty.runtime.host.Wording;
import dev.casty.spi.GeneratedContext;
import dev.casty.spi.StateType;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The layer of a cell that knows where its actor is in its life, and the instance that lives.
 *
 * <pre>{@code
 *            constructor, start hook
 *  STARTING ------------------------> RUNNING -- something throws --> FAILED
 *     ^                                                                 | decision
 *     |            backoff over                              restart    v     stop
 *     +--------- BACKING_OFF <-- children gone, PreRestart -- RESTARTING   STOPPING -- children gone, OnStop --> STOPPED
 *
 *  RUNNING -- nothing has come for long, OnStop --> PASSIVATING -- all is written --> ASLEEP -- something comes --> STARTING
 *                                                                          or, with a forwarding address, STOPPED
 * }</pre>
 *
 * <p>An actor that has too much to deliver is HELD_UP until that is less.
 *
 * <p>Messages are handled in RUNNING alone and wait in every other state; system messages are handled in all of them, and a
 * stop is obeyed in all of them. Nothing in the layers above waits: each step that depends on another actor or on time ends the turn, and
 * a system message continues it.
 */
abstract class LivingCell extends ScheduledCell implements PersistentActor {
    enum State {
        STARTING,
        RUNNING,
        HELD_UP,
        FAILED,
        RESTARTING,
        BACKING_OFF,
        PASSIVATING,
        ASLEEP,
        STOPPING,
        STOPPED
    }

    private static final VarHandle STATE;

    static {
        try {
            STATE = MethodHandles.lookup().findVarHandle(LivingCell.class, "state", State.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private final GeneratedContext<?> context;

    @SuppressWarnings("NullAway.Init") // by STATE
    private volatile State state;

    private @Nullable Object instance;

    LivingCell(Environment environment, @Nullable Cell parent, @Nullable String name, ActorSpec<?> spec) {
        super(environment, parent, name, spec);
        // Nobody else knows it yet, so without a fence.
        STATE.set(this, State.STARTING);
        context = type().context(self());
        persist(name);
    }

    /** Finds out whether there is a state to keep, and where. */
    final void persist(@Nullable String name) {
        var environment = environment();
        var state = plan().durable() ? type().state() : stateOfOwned(name);
        var journal = state == null ? null : environment.journal(path());
        if (state != null && journal != null) {
            extras().persistence = new Persistence(this, journal, state, environment.dispatcher());
        }
    }

    private @Nullable StateType<Object> stateOfOwned(@Nullable String name) {
        return name != null && parent() == null && environment().isOwned(name)
                ? new NoState(type().stableName())
                : null;
    }

    /** Code of the user's. */
    @FunctionalInterface
    interface Hook {
        void run() throws Throwable;
    }

    abstract Cell self();

    /**
     * The actor has failed. Virtual machine errors go on to the thread's handler afterwards.
     *
     * @param message the message that was being handled, or null
     */
    abstract void fail(Throwable cause, @Nullable Object message);

    final GeneratedContext<?> context() {
        return context;
    }

    /** Its ref. One object, as the context has it. */
    final ActorRef ref() {
        return context.self();
    }

    /** There is one whenever the actor runs. */
    @Override
    public final Object instance() {
        return Objects.requireNonNull(instance, "instance");
    }

    /** The actor; null while there is none. On the cell's thread. */
    final @Nullable Object instanceIfAny() {
        return instance;
    }

    /** Takes this one for the actor from now on; null for none. */
    final void instance(@Nullable Object made) {
        instance = made;
    }

    // ---- where it is

    /** Where it is in its life, as people call it. Any thread. */
    public final Phase phase() {
        return switch (state) {
            case HELD_UP -> Phase.RUNNING;
            case ASLEEP -> Phase.PASSIVATING;
            case State other -> Phase.valueOf(other.name());
        };
    }

    /** Whether it is there now. */
    final boolean is(State asked) {
        return state == asked;
    }

    /** Without the fence of a volatile write: what others conclude from the state they check again once they have acted. */
    final void enter(State next) {
        STATE.setRelease(this, next);
    }

    @Override
    final boolean acceptsMail() {
        return state == State.RUNNING;
    }

    @Override
    public final boolean isStopped() {
        return state == State.STOPPED;
    }

    /** Whether it stops or has stopped: its name is free for a successor. */
    final boolean isStopping() {
        var now = state;
        return now == State.STOPPING || now == State.STOPPED;
    }

    /** Whether hooks and handlers may begin something that lasts. */
    final boolean isAlive() {
        return state == State.RUNNING || state == State.STARTING || state == State.HELD_UP;
    }

    /** Lets a running actor take no more mail, or go on with it. */
    final void holdUp(boolean on) {
        if (state == (on ? State.RUNNING : State.HELD_UP)) {
            enter(on ? State.HELD_UP : State.RUNNING);
        }
    }

    final void checkAlive(String what) {
        checkOwnThread(what);
        if (!isAlive()) {
            throw new IllegalStateException(path() + " is on its way down: " + what
                    + " works until the actor stops or restarts, not in" + " @OnStop and @PreRestart");
        }
    }

    final void checkOwnThread(String what) {
        if (!isOnOwnThread()) {
            throw new IllegalStateException(what + " of the context of " + path()
                    + " was called outside of its handlers and hooks, on thread '"
                    + Thread.currentThread().getName() + "'. Only self() and system() work there: send the actor a"
                    + " message, or continue on it with ctx.pipeToSelf");
        }
    }

    @Override
    final ActorStoppedException stoppedException(Object message) {
        var failure = lastFailure();
        var why = failure == null ? "has stopped" : "was stopped after a failure";
        // A journal's reason is Casty's own text, whereas an application's exception may contain data.
        var reason = failure != null && failure.cause() instanceof JournalException e ? ": " + e.getMessage() : "";
        return new ActorStoppedException(
                path() + " " + why + " and did not handle " + Wording.name(message) + reason,
                failure == null ? null : failure.cause(),
                false);
    }

    /** The one that it has not recovered from. */
    final @Nullable ActorFailure lastFailure() {
        var all = extrasIfAny();
        return all == null ? null : all.lastFailure;
    }

    final void lastFailure(@Nullable ActorFailure failure) {
        if (failure != null || lastFailure() != null) {
            extras().lastFailure = failure;
        }
    }

    /** The restart under way. */
    final @Nullable Restart restart() {
        var all = extrasIfAny();
        return all == null ? null : all.restart;
    }

    final void restart(@Nullable Restart begun) {
        if (begun != null || restart() != null) {
            extras().restart = begun;
        }
    }

    // ---- what its code changes

    /** Runs a hook, or whatever else may change the actor, so that what it changes is kept if the actor is durable. */
    final void durably(Object actor, Hook body) throws Throwable {
        var persistence = persistence();
        if (persistence == null) {
            body.run();
        } else {
            persistence.begin();
            body.run();
            persistence.end(actor);
        }
    }

    /** Reports what a hook throws. Virtual machine errors go on, once the caller has done the rest. */
    final void runHook(String hook, Object holder, Hook body) {
        try {
            durably(holder, body);
        } catch (Throwable e) {
            undo(e);
            publish(new SystemEvent.HookFailed(path(), hook, e));
            if (e instanceof VirtualMachineError error) {
                throw error;
            }
        }
    }

    /** Forgets what the handler or hook has done that failed, if the actor is durable. */
    final void undo(Throwable cause) {
        var persistence = persistence();
        if (persistence != null) {
            persistence.fail(cause);
        }
    }

    @Override
    public final Surroundings surroundings() {
        return environment().surroundings(path());
    }

    @Override
    public final void wakeAt(long wakeMillis, OpenJournal journal) {
        var effects = extras().effects;
        environment().wakeAt(effects == null ? wakeMillis : effects.nextWakeMillis(wakeMillis), journal);
        CellEffects.notePendingWork(self());
    }

    @Override
    public final Remains beforeDeletion() {
        return CellEffects.beforeDeletion(self());
    }

    @Override
    public final void beforeTombstone() {
        extras().leavesTombstone = true;
        environment().leavesTombstone(self());
    }

    @Override
    public final void settleSoon() {
        tellSystem(SystemMessage.Settled.INSTANCE);
    }
}
