package dev.casty.runtime.cell;

import dev.casty.ActorRef;
import dev.casty.ActorSpec;
import dev.casty.Behavior;
import dev.casty.inspect.Phase;
import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.ask.AskWait;
import dev.casty.runtime.actor.ask.BlockingAsk;
import dev.casty.runtime.actor.ask.DeliveredMessage;
import dev.casty.runtime.actor.ask.HeldReply;
import dev.casty.runtime.actor.ask.LocalDeadlockDetector;
import dev.casty.runtime.actor.ask.RequestAttempt;
import dev.casty.runtime.actor.ask.RetryingRequest;
import dev.casty.runtime.actor.ask.RuntimeRequest;
import dev.casty.runtime.actor.behavior.BehaviorStack;
import dev.casty.runtime.actor.behavior.Stash;
import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.actor.host.ForwardingAddress;
import dev.casty.runtime.actor.host.HostedActor;
import dev.casty.runtime.actor.host.HostedPath;
import dev.casty.runtime.actor.mailbox.Envelope;
import dev.casty.runtime.actor.mailbox.LinkedQueue;
import dev.casty.runtime.actor.mailbox.QueueNode;
import dev.casty.runtime.actor.origin.OriginMark;
import dev.casty.runtime.actor.origin.RepeatableTurn;
import dev.casty.runtime.actor.send.ReadOnlyRule;
import dev.casty.runtime.actor.send.ReceivingCell;
import dev.casty.runtime.actor.send.SendingActor;
import dev.casty.runtime.actor.supervision.CellState;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.actor.timer.Timers;
import dev.casty.runtime.actor.turn.Input;
import dev.casty.runtime.actor.turn.RequestOutcome;
import dev.casty.runtime.cell.HandlerInvoker.Marks;
import dev.casty.runtime.cell.spawn.Reactivation;
import dev.casty.runtime.dispatch.Runner;
import dev.casty.spi.ActorType;
import dev.casty.spi.GeneratedContext;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.Handlers;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The runtime's object for one local actor. It holds the mailbox, the lifecycle state and the current instance of the
 * user's class, and passes each message and system message to the collaborator that handles it.
 *
 * <p><b>Layout.</b> An idle actor must be small, and senders must not share a cache line with the actor's thread. The
 * JVM lays out superclass fields first, so the superclasses separate the queue's tail from its head without padding:
 * {@link LinkedQueue} has the tail, {@link ReceivingCell} the fields that senders read, {@link NamedCell} the rarely
 * written fields, and {@link ScheduledCell} and this class the fields of a batch, ending with the head.
 *
 * <p><b>Collaborators.</b> Every actor needs {@link Lifecycle}, {@link HandlerInvoker} and {@link Replier}, so they are
 * stateless and add nothing to its size. {@link Children}, {@link Supervisor}, {@link DeathWatch}, {@link Passivation},
 * {@link Timers}, {@link Stash} and, for an actor with a journal, its {@link Durability} have their own state, are created on first use, and are reached
 * through {@link ColdFields}. {@link CellContext} maps the methods of the actor's context to them.
 *
 * <p><b>Threads.</b> "The actor's thread" is the thread that runs the current batch. The methods of {@link HostedActor}
 * are thread-safe; see {@link HostedCell}. Unless noted otherwise, everything else, including
 * the collaborators, runs on the actor's thread and needs no locks.
 */
public final class Cell extends ScheduledCell implements CellContext, HostedCell, SendingActor {
    private static final VarHandle STOP_REQUESTED;

    static {
        try {
            STOP_REQUESTED = MethodHandles.lookup().findVarHandle(Cell.class, "stopRequested", boolean.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private final GeneratedContext<?> context;
    private @Nullable Object instance;
    /** The handlers of the actor class itself. Loaded on first use. */
    private @Nullable Handlers<Object> handlers;
    /** A single field, so that a behavior change costs only one fenced store into the old generation. */
    private @Nullable BehaviorStack behaviorStack;
    /** Must be the last reference field. An initializer would overwrite the value set by the queue's constructor. */
    private @Nullable QueueNode head;
    /** The {@link Marks} of the current message. Not written for messages that have none. */
    private byte marks;

    private volatile boolean stopRequested;

    Cell(Environment environment, @Nullable Cell parent, @Nullable String name, ActorSpec<?> spec) {
        super(environment, parent, name, spec);
        context = type().context(this);
        Lifecycle.attachDurability(this);
    }

    /**
     * Creates a top-level cell, which does nothing until {@link #start} or {@link #startAfter} is called.
     *
     * @param name null for an anonymous actor
     */
    public static Cell topLevel(Environment environment, @Nullable String name, ActorSpec<?> spec) {
        var cell = new Cell(environment, null, name, spec);
        if (!cell.isClustered()) { // the host configures passivation for clustered actors
            spec.passivateAfter().ifPresent(idle -> Passivation.enable(cell, Timers.nanos(idle), null));
        }
        return cell;
    }

    /** Creates a top-level cell from stored data. */
    public static Cell topLevel(Environment environment, String name, Reactivation reactivation) {
        var cell = topLevel(environment, name, reactivation.spec());
        cell.cold().reactivation = reactivation;
        return cell;
    }

    /** Starts the actor. Call either this or {@link #startAfter}, exactly once. */
    public void start() {
        launch();
    }

    /** Starts the actor once the previous actor with the same name has stopped. */
    public void startAfter(Cell predecessor) {
        LifecycleWaits.awaitPredecessor(this, predecessor);
        predecessor.runBetweenMessages(() -> Lifecycle.launchAfterStop(predecessor, this));
    }

    // ---- batches

    @Override
    void launchDurable() {
        Residency.launch(this, durable().lifecycle());
    }

    @Override
    void beginBatch() {
        if (is(CellState.STARTING)) {
            Lifecycle.activate(this);
        } else if (hasCold() && !isRunning()) {
            LifecycleWaits.beforeResumption(this);
        } else if (hasCold() && durability() != null) {
            durable().input().beforeBatch();
        }
    }

    @Override
    void beforeSuspension() {
        LifecycleWaits.beforeSuspension(this);
    }

    @Override
    void handle(Object element) {
        if (hasCold()) {
            HandlerInvoker.warnIfBypassed(this, element);
            if (durability() != null) {
                durable().input().beforeMessage();
            }
        }
        if (instance == null) {
            Dormancy.handle(this, element);
        } else if (!(element instanceof Envelope envelope)) {
            HandlerInvoker.process(this, element, null);
        } else {
            switch (envelope) {
                case DeliveredMessage delivered -> {
                    var limit = type().limit(delivered.message());
                    if (limit == null) {
                        HandlerInvoker.handleDelivery(this, delivered);
                    } else {
                        HandlerInvoker.handleLimited(this, delivered, limit);
                    }
                }
                case RequestAttempt attempt -> HandlerInvoker.handleRequest(this, attempt);
                case Ask ask when ask.message() instanceof RuntimeRequest -> HandlerInvoker.answer(this, ask);
                case Ask ask -> HandlerInvoker.process(this, ask.message(), ask, ask.observed());
                case ObservedMessage observed -> HandlerInvoker.process(this, observed.message(), null, observed);
                case Continuation<?, ?> continuation -> HandlerInvoker.handleContinuation(this, continuation);
                default -> HandlerInvoker.handleInternal(this, envelope);
            }
        }
    }

    @Override
    void handleSystem(SystemMessage message) {
        var durable = hasCold() ? durability() : null;
        if (durable != null) {
            durable.input().settleQueuedCommits();
        }
        switch (message) {
            case SystemMessage.Settled _ -> Lifecycle.journalSettled(this);
            case SystemMessage.Run(var task) -> task.run();
            case SystemMessage.Stop _ -> Lifecycle.stop(this);
            case SystemMessage.Shutdown _ -> Lifecycle.shutDown(this);

            case SystemMessage.Remind _ -> {
                if (durable != null) {
                    durable.input().wake();
                }
            }
            case SystemMessage.Retire(var forwarding) -> Lifecycle.retire(this, forwarding);

            case SystemMessage.Passivate _ -> Passivation.passivateIfIdle(this);
            case SystemMessage.Watch(var watcher) -> DeathWatch.addWatcher(this, watcher);
            case SystemMessage.Unwatch(var watcher) -> DeathWatch.removeWatcher(this, watcher);
            case SystemMessage.WatchedStopped(var watched) -> DeathWatch.watchedStopped(this, watched);

            case SystemMessage.Verdict(var failure, var decision) ->
                Supervisor.of(this).apply(failure, decision);
            case SystemMessage.RestartWithSibling order -> Supervisor.of(this).restartWithSibling(order);
            case SystemMessage.BackoffOver(var failure) -> Supervisor.backoffOver(this, failure);
        }
    }

    @Override
    public void reject(Object element) {
        HandlerInvoker.reject(this, element);
    }

    @Override
    public void enqueueReply(Envelope element) {
        environment().host().enqueueInOrder(this, true, () -> enqueue(element));
    }

    @Override
    void completePassivation() {
        Passivation.complete(this);
    }

    @Override
    boolean reactivate() {
        return Passivation.reactivate(this);
    }

    @Override
    protected @Nullable QueueNode head() {
        return head;
    }

    @Override
    protected void head(@Nullable QueueNode head) {
        this.head = head;
    }

    // ---- the current message

    @Override
    void enterHook() {
        marks = Marks.IN_HOOK;
    }

    @Override
    void leaveHook() {
        marks = 0;
    }

    /** Runs a task that may run hooks, and during which there is no current message. */
    void inHook(Runnable task) {
        byte outer = (byte) (marks & Marks.IN_HOOK);
        enterHook();
        try {
            task.run();
        } finally {
            marks = outer;
        }
    }

    boolean isMarked(int mark) {
        return (marks & mark) != 0;
    }

    void mark(int mark) {
        marks |= (byte) mark;
    }

    void unmark(int mark) {
        marks &= (byte) ~mark;
    }

    /** Returns the marks and clears them. */
    int takeMarks() {
        int taken = marks;
        if (taken != 0) {
            marks = 0;
        }
        return taken;
    }

    /** Returns the current message for a context method, and throws if there is none. */
    Object currentMessage(String operation) {
        checkOwnThread(operation);
        var element = isMarked(Marks.IN_HOOK) ? null : element();
        if (element == null) {
            throw new IllegalStateException(path() + " has no current message: " + operation
                    + " must be used in an @On method, not in a hook or a continuation");
        }
        return element instanceof Envelope envelope ? envelope.message() : element;
    }

    @Nullable
    Ask currentAsk() {
        return !isMarked(Marks.IN_HOOK) && element() instanceof Ask ask ? ask : null;
    }

    @Override
    public Input input() {
        return !isMarked(Marks.IN_HOOK) && element() instanceof Input input ? input : Input.SENT;
    }

    // ---- messages that leave before the commit

    @Override
    public @Nullable Object awaitReply(BlockingAsk ask) {
        var previous = currentWait();
        try {
            // First, because it releases the replies of earlier handlers, whose callers then no longer wait.
            beforeBlocking();

            var wait = new AskWait(this, ask, false);
            beginWait(wait);
            LocalDeadlockDetector.checkBeforeSending(wait);
            return ReadOnlyRule.ask(this, ask);
        } finally {
            endWait(previous);
            afterBlocking();
        }
    }

    @Override
    public @Nullable OriginMark receivedMark() {
        var element = OriginMark.isInUse() ? element() : null;
        if (element instanceof Continuation<?, ?> continuation) {
            return continuation.mark;
        }
        if (isMarked(Marks.IN_HOOK)) {
            return hasCold() ? cold().startMark : null;
        }
        return ObservedMessage.markOf(element instanceof Input input ? input.observed() : element);
    }

    @Override
    public @Nullable RepeatableTurn repeatableTurn() {
        return isHolding() ? durable().output().repeatableTurn() : null;
    }

    @Override
    public void beforeRequest(RetryingRequest request, Ask ask) {
        input().madeRequest(request.outcome());
        boolean isOfStep = hasDurableState() && durable().output().isRequestOfStep(request, ask);
        var id = request.id();
        if (!isOfStep && id != null) {
            long ageMillis = hasDurableState()
                    ? durable().output().storeRequest(request)
                    : environment().ageOfRequest(this, request.path(), id, request.outcome());
            ReadOnlyRule.reportIfForgotten(this, request.receiver(), ageMillis);
            request.setAge(ageMillis);
        }
    }

    @Override
    public long beforeTransaction(String id, Supplier<RequestOutcome> outcome) {
        input().madeRequest(outcome);
        return hasDurableState()
                ? durable().output().storeTransaction(id, outcome)
                : environment().ageOfRequest(this, null, id, outcome);
    }

    // ---- instance and behaviors

    GeneratedContext<?> context() {
        return context;
    }

    ActorRef ref() {
        return context.self();
    }

    Object instance() {
        return Objects.requireNonNull(instance, "instance");
    }

    @Override
    @Nullable
    Object instanceIfAny() {
        return instance;
    }

    void instance(@Nullable Object instance) {
        this.instance = instance;
    }

    Handlers<Object> currentHandlers() {
        var stack = behaviorStack;
        if (stack != null) {
            return stack.handlers();
        }
        var own = handlers;
        if (own == null) {
            own = type().handlers();
            handlers = own;
        }
        return own;
    }

    /** Returns the object on which the {@link #currentHandlers} are called: the top behavior or the instance. */
    Object receiver() {
        var stack = behaviorStack;
        return stack == null ? instance() : stack.top();
    }

    @Nullable
    BehaviorStack behaviorStack() {
        return behaviorStack;
    }

    void behaviorStack(@Nullable BehaviorStack stack) {
        behaviorStack = stack;
    }

    List<Behavior> behaviors() {
        return BehaviorStack.list(behaviorStack);
    }

    // ---- state

    /** Returns the top-level ancestor, which is the actor itself if it has no parent. */
    Cell root() {
        var parent = parent();
        return parent == null ? this : parent.root();
    }

    /** Returns the lifecycle state as the inspection API reports it. Thread-safe. */
    public Phase phase() {
        return switch (state()) {
            case THROTTLED -> Phase.RUNNING;
            case PASSIVATED -> Phase.PASSIVATING;
            case CellState other -> Phase.valueOf(other.name());
        };
    }

    boolean isRunning() {
        var state = state();
        return state == CellState.RUNNING || state == CellState.THROTTLED;
    }

    /** Whether the actor is stopping or has stopped, so that a successor may take its name. */
    boolean isStopping() {
        var state = state();
        return state == CellState.STOPPING || state == CellState.STOPPED;
    }

    /** Whether hooks and handlers may start something that outlasts them, such as a timer or a child. */
    boolean isAlive() {
        return isRunning() || is(CellState.STARTING);
    }

    @Override
    public boolean isOnOwnThread() {
        return Runner.currentTask() == this;
    }

    void checkAlive(String operation) {
        checkOwnThread(operation);
        if (!isAlive()) {
            throw new IllegalStateException(path() + " is stopping or restarting: " + operation
                    + " must not be called in @OnStop or @PreRestart");
        }
    }

    void checkOwnThread(String operation) {
        if (!isOnOwnThread()) {
            throw new IllegalStateException(operation + " was called on the context of " + path()
                    + " outside of its handlers and hooks, on thread '"
                    + Thread.currentThread().getName() + "'. Only self() and system() are thread-safe: send the actor"
                    + " a message, or use ctx.pipeToSelf");
        }
    }

    // ---- stopping

    @Override
    public boolean isTerminating() {
        return (stopRequested || isStopping()) && (isStopped() || !outlivesStop());
    }

    @Override
    public boolean isKeyed() {
        return type().key() != null
                && GeneratedRef.of(ref()).target() instanceof ActorEndpoint self
                && self != this
                && self.isKeyed();
    }

    /** Whether a stop only passivates the cell, so that its next incarnation finds the mailbox in order. */
    boolean outlivesStop() {
        return isKeyed() && !isClustered();
    }

    @Override
    public void requestStop() {
        requestStop(SystemMessage.Stop.INSTANCE);
    }

    /** Like {@link #requestStop}, for the shutdown of the system. Thread-safe. */
    public void shutDown() {
        requestStop(SystemMessage.Shutdown.INSTANCE);
    }

    private void requestStop(SystemMessage order) {
        tellSystem(order);
        // Set last: a thread that sees the flag may add a successor, which must follow the Stop.
        STOP_REQUESTED.setRelease(this, true);
        environment().host().stopping(this);
    }

    @Override
    public void stopSelf() {
        checkOwnThread("stop");
        if (isReversible()) {
            actions().stopAtEnd();
        } else if (isMarked(Marks.IN_HOOK) || hasCold() || currentElement() instanceof Envelope) {
            requestStop();
        } else {
            // A plain message needs no work after its handler, so the actor can stop without a system message.
            mark(Marks.STOPS);
            STOP_REQUESTED.setRelease(this, true);
        }
    }

    @Override
    public void beginRetirement() {
        STOP_REQUESTED.setRelease(this, true);
    }

    @Override
    public void retire(ForwardingAddress forwarding) {
        tellSystem(new SystemMessage.Retire(forwarding));
        STOP_REQUESTED.setRelease(this, true);
    }

    @Override
    public Cell cell() {
        return this;
    }

    /** Like {@link #runBetweenMessages}, for a task that uses the state. */
    void runWithLease(Runnable task) {
        runBetweenMessages(() -> {
            if (durability() == null) {
                task.run();
            } else {
                durable().input().runWithLease(task);
            }
        });
    }

    @Override
    public void reportRefusal(Throwable cause) {
        Replier.reportRefusal(this, cause);
    }

    @Override
    void onOwnEffect(DeferredEffect effect) {
        if (effect instanceof HeldReply(var ask, var _, var refusal) && refusal != null && ask == currentAsk()) {
            Replier.refusedThroughHandle(this, refusal);
        }
    }

    @Override
    public ActorType<?, ?> knownType() {
        return type();
    }

    @Override
    public boolean isDurable() {
        return plan().durable();
    }

    /** A cell also equals a {@link PathTarget} for its path. */
    @Override
    @SuppressWarnings("EqualsIncompatibleType") // the path decides, so that the relation is symmetric
    public boolean equals(@Nullable Object other) {
        return this == other || (other instanceof HostedPath stored && stored.equals(this));
    }

    @Override
    public int hashCode() {
        return hasLastingPath() ? pathHash() : System.identityHashCode(this);
    }

    @Override
    public String toString() {
        return type().name() + "(" + path() + ")";
    }
}
