package dev.casty.runtime.cell;

import dev.casty.ActorRef;
import dev.casty.ActorSpec;
import dev.casty.ActorSystem;
import dev.casty.runtime.effects.ActorEffects;
import dev.casty.runtime.host.Barrier;
import dev.casty.runtime.host.ForwardingAddress;
import dev.casty.runtime.host.HostedActor;
import dev.casty.runtime.host.Reconciliation;
import dev.casty.runtime.mailbox.Envelope;
import dev.casty.spi.ActorType;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.Target;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One actor of this system. The top layer: what the actor's host and its system want of it. */
public final class Cell extends ParentCell implements HostedActor {
    private static final VarHandle STOP_REQUESTED;

    static {
        try {
            STOP_REQUESTED = MethodHandles.lookup().findVarHandle(Cell.class, "stopRequested", boolean.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private volatile boolean stopRequested;

    /** A cell that does nothing before {@link #start}. */
    Cell(Environment environment, @Nullable Cell parent, @Nullable String name, ActorSpec<?> spec) {
        super(environment, parent, name, spec);
    }

    /**
     * A new actor without a parent. Nothing happens before {@link #start} or {@link #startAfter}.
     *
     * @param name null to let the runtime choose one
     */
    public static Cell topLevel(Environment environment, @Nullable String name, ActorSpec<?> spec) {
        var cell = new Cell(environment, null, name, spec);
        // Of a whole path, it is the host that lets it go.
        if (!cell.hasWholePath()) {
            spec.passivateAfter().ifPresent(idle -> cell.leaveAfter(nanos(idle), null));
        }
        return cell;
    }

    /** Creates a top-level cell from stored data. Nothing happens before {@link #start} or {@link #startAfter}. */
    public static Cell topLevel(Environment environment, String name, Reactivation reactivation) {
        var cell = topLevel(environment, name, reactivation.spec());
        cell.extras().reactivation = reactivation;
        return cell;
    }

    static Cell child(Cell parent, String name, Reactivation reactivation) {
        var cell = new Cell(parent.environment(), parent, name, reactivation.spec());
        cell.extras().reactivation = reactivation;
        return cell;
    }

    /** Lets it begin. Once. */
    public void start() {
        launch();
    }

    /** Lets it begin when {@code before}, which has the same name, has stopped. Once. */
    public void startAfter(Cell before) {
        before.tellSystem(new SystemMessage.LaunchAfter(this));
    }

    @Override
    Cell self() {
        return this;
    }

    @Override
    public ActorSystem system() {
        return environment().system();
    }

    /** A ref of an actor that a larger system knows by its name means whoever has the name. */
    @Override
    public Target target() {
        return hasWholePath() ? environment().targetOf(this) : this;
    }

    @Override
    public ActorType<?, ?> actorType() {
        return plan().type();
    }

    /** A ref of this actor, if {@code spec} is of its class. */
    public <R extends ActorRef> R refFor(ActorSpec<R> spec) {
        return SpawnRules.refOf(this, spec);
    }

    /** Somebody spawns it once more. Who comes back to memory is made as was said last, for it might have been forgotten meanwhile. */
    public void spawnedAgain(ActorSpec<?> spec) {
        var all = extrasIfAny();
        if (all != null && all.passivation != null) {
            madeBy(spec);
        }
    }

    // ---- reactivation; any thread

    /** A passivated cell is always adopted, since its next activation uses the spec of the latest spawn. */
    @Override
    public boolean adopt(ActorSpec<?> spec) {
        var all = extrasIfAny();
        return all == null || all.reactivation == null || all.reactivation.adopt(spec, surroundings()) || isAsleep();
    }

    /** Whether the cell only does the bookkeeping of an actor that is not running. */
    public boolean isPlaceholder() {
        var all = extrasIfAny();
        return all != null && all.reactivation != null && all.reactivation.isPlaceholder();
    }

    /** Stops this cell. Its messages and its refs lead to the successor, if that is of the same class. */
    public void replaceBy(Cell successor) {
        if (type().standsFor() == successor.type().standsFor()) {
            retire(new Successor(successor));
        } else {
            requestStop();
        }
    }

    /** Adds a placeholder for a descendant that is not running. {@code done} learns whether its parent was found. */
    public void addPlaceholder(List<String> names, ActorType<?, ?> type, Consumer<Boolean> done) {
        find(names.subList(0, names.size() - 1), parent -> {
            if (parent == null) {
                done.accept(false);
            } else {
                parent.tellSystem(new SystemMessage.Run(() -> {
                    Dormancy.addPlaceholder(parent, names.getLast(), type);
                    done.accept(true);
                }));
            }
        });
    }

    /** Notes that another actor stores a ref of this one. */
    public void referenced() {
        var all = extrasIfAny();
        if (all != null && all.passivation != null && all.passivation.referenced()) {
            remind();
        }
    }

    // ---- deliveries and reminders

    @Override
    @SuppressWarnings("unchecked") // a type's ref is of its class
    public <C extends ActorRef> C deliverTo(C receiver) {
        Objects.requireNonNull(receiver, "receiver");
        CellEffects.forDelivery(this);
        var ref = GeneratedRef.of(receiver);
        return (C) ref.actorType().ref(new DeliveryTarget(this, ref));
    }

    @Override
    public void remind(String name, Instant first, Duration interval, Object message) {
        CellEffects.reminders(this, "remind").set(name, first, interval, Objects.requireNonNull(message, "message"));
    }

    @Override
    public void remind(String name, Duration delay, Duration interval, Object message) {
        CellEffects.reminders(this, "remind").set(name, delay, interval, Objects.requireNonNull(message, "message"));
    }

    @Override
    public boolean cancelReminder(String name) {
        Objects.requireNonNull(name, "name");
        return CellEffects.reminders(this, "cancelReminder").cancel(name);
    }

    @Override
    public boolean hasReminder(String name) {
        Objects.requireNonNull(name, "name");
        return CellEffects.reminders(this, "hasReminder").isSet(name);
    }

    @Override
    public Optional<Instant> reminderTime() {
        currentMessage("reminderTime");
        return ActorEffects.scheduledTime(element());
    }

    @Override
    public long skipMissedTicks() {
        currentMessage("skipMissedTicks");
        return ActorEffects.skipMissedTicks(element());
    }

    /** Has the actor do whatever is due. Any thread. */
    void remind() {
        tellSystem(SystemMessage.Remind.INSTANCE);
    }

    /** Runs an action in the actor's turn, if it has deliveries or reminders. Any thread. */
    public void withEffects(Consumer<ActorEffects> action) {
        if (persistence() != null) {
            tellSystem(new SystemMessage.Run(() -> applyToEffects(action)));
        }
    }

    private void applyToEffects(Consumer<ActorEffects> action) {
        var all = extrasIfAny();
        if (all != null && all.effects != null) {
            action.accept(all.effects);
        }
    }

    // ---- its end

    @Override
    public boolean endsSoon() {
        return stopRequested || isStopping();
    }

    @Override
    public void requestStop() {
        tellSystem(SystemMessage.Stop.INSTANCE);
        // Last: whoever sees it may send a LaunchAfter, which has to come after the stop.
        STOP_REQUESTED.setRelease(this, true);
    }

    @Override
    public void stopSelf() {
        checkOwnThread("stop");
        if (stopsAfterMessage()) {
            STOP_REQUESTED.setRelease(this, true);
        } else {
            requestStop();
        }
    }

    @Override
    public void turnAway() {
        STOP_REQUESTED.setRelease(this, true);
    }

    @Override
    public void retire(ForwardingAddress forwarding) {
        tellSystem(new SystemMessage.Retire(forwarding));
        STOP_REQUESTED.setRelease(this, true);
    }

    @Override
    public void findUnfinishedWork(Consumer<Boolean> told) {
        UnfinishedWork.find(this, told);
    }

    @Override
    public void passivateAfter(Duration idle, ForwardingAddress forwarding) {
        tellSystem(new SystemMessage.PassivateAfter(nanos(idle), forwarding));
    }

    // ---- its state

    @Override
    public boolean leavesState() {
        var persistence = persistence();
        return persistence != null && !persistence.isDeleted();
    }

    @Override
    public boolean leavesTombstone() {
        var all = extrasIfAny();
        return all != null && all.leavesTombstone;
    }

    @Override
    public void deleteState() {
        checkOwnThread("deleteState");
        var persistence = persistence();
        if (persistence != null) {
            persistence.deleteAtEnd();
        } else if (type().durable()) {
            requestStop(); // spawned with durable(false): what it knows goes with it
        } else {
            throw new IllegalStateException(path() + " is not durable, so it has no state to delete: annotate "
                    + type().name() + " with @Durable, or call ctx.stop() if it is only to end");
        }
    }

    @Override
    public long fencingToken() {
        checkOwnThread("fencingToken");
        var persistence = persistence();
        long token = persistence == null ? 0 : persistence.fencingToken();
        if (token == 0) {
            throw new IllegalStateException(path()
                    + " has no fencing token, because nobody agrees on who owns it: spawn "
                    + type().name() + ", annotated with @Durable, in a cluster with the scope ClusterScope.replicas(3),"
                    + " whose consistency is QUORUM unless said otherwise");
        }
        return token;
    }

    @Override
    public void reconcile(Reconciliation versions) {
        add(versions);
    }

    // ---- what else is to be done in its turn

    @Override
    public void remind(List<String> names) {
        find(names, found -> {
            if (found != null) {
                found.remind();
            } else {
                environment().wakeMissing(this, names);
            }
        });
    }

    @Override
    public void deliverBehind(Barrier barrier) {
        add(barrier);
    }

    @Override
    void handleSystem(SystemMessage message) {
        switch (message) {
            case SystemMessage.Run(var task) -> task.run();
            case SystemMessage.Remind due -> applyToEffects(ActorEffects::wake);
            case SystemMessage.Look(var seen) -> seen.accept(this);
            case SystemMessage.Find(var names, var found) -> find(names, found);
            case SystemMessage.Empty(var drain) -> drain.visited(this);
            case SystemMessage.Examine(var work) -> work.visited(this);
            default -> super.handleSystem(message);
        }
    }

    @Override
    void deliver(Envelope envelope) {
        switch (envelope) {
            case Reconciliation versions -> StateMerge.run(this, versions);
            case Barrier barrier -> barrier.reach();
            default -> super.deliver(envelope);
        }
    }

    /** To a path that was read from a journal, too, if it is this one's. */
    @Override
    public boolean equals(@Nullable Object other) {
        return this == other || other instanceof PathTarget known && known.leadsTo(this);
    }

    @Override
    public int hashCode() {
        return hasLastingPath() ? hashOfNames() : System.identityHashCode(this);
    }

    @Override
    public String toString() {
        return type().name() + "(" + path() + ")";
    }
}
