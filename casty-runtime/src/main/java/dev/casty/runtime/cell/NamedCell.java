package dev.casty.runtime.cell;

import dev.casty.ActorRef;
import dev.casty.ActorSpec;
import dev.casty.ActorSystem;
import dev.casty.SystemEvent;
import dev.casty.codec.Surroundings;
import dev.casty.runtime.actor.ask.HeldReply;
import dev.casty.runtime.actor.behavior.Stash;
import dev.casty.runtime.actor.durability.Durability;
import dev.casty.runtime.actor.durability.DurableLifecycle;
import dev.casty.runtime.actor.event.EventBus;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.actor.host.EffectHolder;
import dev.casty.runtime.actor.host.ForwardingAddress;
import dev.casty.runtime.actor.host.TransactionObserver;
import dev.casty.runtime.actor.send.ReceivingCell;
import dev.casty.runtime.actor.telemetry.ObservedMessage;
import dev.casty.runtime.cell.spawn.WritableFactory;
import dev.casty.spi.ActorFactory;
import dev.casty.spi.ActorPlan;
import dev.casty.spi.ActorType;
import dev.casty.spi.Target;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The part of a {@link Cell} that holds the actor's identity and its other rarely written fields. In memory, these
 * separate the fields that senders use from the fields that the actor's thread uses. This class also routes a durable actor's side
 * effects to its {@link DurableOutput}, which holds them back until the actor's changes are committed.
 */
abstract class NamedCell extends ReceivingCell implements Target, EffectHolder {
    private static final String GENERATED_PREFIX = "$";
    private static final VarHandle NAME;

    static {
        try {
            NAME = MethodHandles.lookup().findVarHandle(NamedCell.class, "name", String.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private final Environment environment;
    private final @Nullable Cell parent;
    private final ActorPlan plan;
    /** Volatile because a repeated spawn replaces it. */
    private volatile ActorFactory<?> factory;
    /** Generated on first use for an anonymous actor. Only the name of a clustered actor contains a slash. */
    private @Nullable String name;

    /** The position of an anonymous top-level actor in {@link TopLevelActors}. */
    int slotId;
    /** A link in the parent's list of {@link Children}. */
    @Nullable
    Cell previousSibling;

    @Nullable
    Cell nextSibling;

    /** Written only by the actor's thread. Volatile because deadlock detection reads it on other threads. */
    private volatile @Nullable ColdFields cold;

    NamedCell(Environment environment, @Nullable Cell parent, @Nullable String name, ActorSpec<?> spec) {
        super(spec);
        this.environment = environment;
        this.parent = parent;
        this.name = name;
        plan = spec.plan();
        factory = WritableFactory.of(spec);
    }

    @Override
    public final Environment environment() {
        return environment;
    }

    final @Nullable Cell parent() {
        return parent;
    }

    public final ActorPlan plan() {
        return plan;
    }

    @SuppressWarnings("unchecked") // the plan's type and the factory belong to the same actor class
    final ActorType<Object, ActorRef> type() {
        return (ActorType<Object, ActorRef>) plan.type();
    }

    @Override
    public final ActorSystem system() {
        return environment().system();
    }

    public final ActorType<?, ?> actorType() {
        return plan().type();
    }

    public final Surroundings surroundings() {
        return environment().surroundings(path());
    }

    final ActorFactory<?> factory() {
        return factory;
    }

    /** Creates future instances from another spec of the same actor class. */
    final void useFactoryOf(ActorSpec<?> spec) {
        factory = WritableFactory.of(spec);
    }

    final EventBus events() {
        return environment.eventBus();
    }

    final void publish(SystemEvent event) {
        environment.eventBus().publish(event, plan.type().actorClass());
    }

    @Override
    public final void deadLetter(Object message, String reason) {
        publish(new SystemEvent.DeadLetter(path(), ObservedMessage.unwrap(message), reason));
    }

    // ---- name and path

    final String name() {
        var known = name;
        if (known != null) {
            return known;
        }
        NAME.compareAndSet(this, null, GENERATED_PREFIX + environment.nextNumber());
        return Objects.requireNonNull(name, "name");
    }

    /** Returns the name, or null for an anonymous actor whose name has not been generated yet. */
    final @Nullable String nameIfAny() {
        return name;
    }

    static boolean isGenerated(String name) {
        return name.startsWith(GENERATED_PREFIX);
    }

    /** Whether the actor was spawned with a name. */
    public final boolean isNamed() {
        var known = name;
        return known != null && !isGenerated(known);
    }

    /** Whether the name is a full path, such as {@code quorum-3:/cart}. Only the system's host assigns such names. */
    public final boolean isClustered() {
        var known = name;
        return known != null && known.indexOf('/') >= 0;
    }

    @Override
    public final boolean hasLastingPath() {
        return isNamed() && (parent == null || parent.hasLastingPath());
    }

    /** Returns the hash code of the list of names on the path, as {@link PathTarget} does. */
    final int pathHash() {
        return 31 * (parent == null ? 1 : parent.pathHash()) + name().hashCode();
    }

    @Override
    public final String path() {
        return parent != null ? parent.path() + "/" + name() : name().indexOf('/') < 0 ? "/" + name() : name();
    }

    // ---- cold fields

    /**
     * Call this first on hot paths. The JIT compiler doesn't inline a method whose signature names an unloaded class,
     * and a program may never load {@link ColdFields} or {@link Durability}.
     */
    final boolean hasCold() {
        return cold != null;
    }

    final @Nullable ColdFields coldIfAny() {
        return cold;
    }

    /** Returns the cold fields, allocating them if necessary. Must be called on the actor's thread. */
    final ColdFields cold() {
        var fields = cold;
        if (fields == null) {
            fields = new ColdFields();
            cold = fields;
        }
        return fields;
    }

    /** Releases cold fields that hold nothing. The cell must not have been launched. */
    final void dropColdFields() {
        cold = null;
    }

    final void shrinkForPassivation() {
        cold = cold().retainedWhilePassivated();
    }

    /** Returns null unless the actor has a journal. Thread-safe. */
    public final @Nullable Durability durability() {
        var fields = cold;
        return fields == null ? null : fields.durability;
    }

    /** Whether the actor is durable and has a journal. One that only records its ownership there is not. */
    final boolean hasDurableState() {
        return plan.durable() && durability() != null;
    }

    /** The actor must have a journal. */
    final Durability durable() {
        return Objects.requireNonNull(durability(), "durability");
    }

    /** Runs a step of the lifecycle that only an actor with a journal has. */
    final void ifDurable(Consumer<DurableLifecycle> step) {
        var durable = durability();
        if (durable != null) {
            step.accept(durable.lifecycle());
        }
    }

    /** Whether the actor has a journal, and this holds for it. */
    final boolean isDurableAnd(Predicate<DurableLifecycle> condition) {
        var durable = durability();
        return durable != null && condition.test(durable.lifecycle());
    }

    /** See {@link DurableOutput#requireNoTransaction}. */
    final void requireNoTransaction(String action) {
        if (durability() != null) {
            durable().output().requireNoTransaction(action);
        }
    }

    final @Nullable Stash stashIfAny() {
        var fields = cold;
        return fields == null ? null : fields.stash;
    }

    final Stash ensureStash() {
        var stash = stashIfAny();
        if (stash == null) {
            stash = new Stash(plan.stashCapacity());
            cold().stash = stash;
        }
        return stash;
    }

    /** Whether the actor has stopped here and lives on at its {@link ForwardingAddress}. Thread-safe. */
    public final boolean hasPassivated() {
        var fields = cold;
        return fields != null && fields.passivated && isStopped();
    }

    /** Whether the cell only does the bookkeeping for an actor that is not running. */
    public final boolean isPlaceholder() {
        var fields = cold;
        var reactivation = fields == null ? null : fields.reactivation;
        return reactivation != null && reactivation.isPlaceholder();
    }

    /** Whether another cell may replace this one or an ancestor, so that its unfinished work must be tracked. */
    final boolean isReplaceable() {
        return durability() != null || parent() != null || plan.type().key() != null;
    }

    public final boolean leavesState() {
        return isDurableAnd(state -> !state.isDeleted());
    }

    public final boolean leavesTombstone() {
        var fields = cold;
        return fields != null && fields.leavesTombstone;
    }

    final ForwardingAddress forwarding() {
        return Objects.requireNonNull(cold().forwarding, "forwarding");
    }

    // ---- side effects that wait for a commit

    @Override
    public final boolean isHolding() {
        if (!hasCold()) {
            return false;
        }
        var durable = durability();
        return durable != null && durable.output().isHolding();
    }

    @Override
    public final void hold(DeferredEffect effect) {
        durable().output().hold(effect);
    }

    @Override
    public final void beforeBlocking() {
        if (durability() != null) {
            durable().output().beforeBlocking();
        }
    }

    @Override
    public final void beforeQuery() {
        durable().output().beforeQuery();
    }

    @Override
    public final void afterBlocking() {
        if (durability() != null) {
            durable().output().afterBlocking();
        }
    }

    @Override
    public final @Nullable TransactionObserver transactionObserver() {
        return durable().output().transactionObserver();
    }

    @Override
    public final void whenDurable(DeferredEffect effect) {
        var holder = EffectHolder.current();
        if (holder == this) {
            onOwnEffect(effect);
            hold(effect);
        } else if (holder != null) {
            holder.hold(new RelayedEffect(this, effect));
        } else {
            afterCallback(effect);
        }
    }

    /** A reply from outside of the actor's turns may reveal a change that its callback has made. */
    private void afterCallback(DeferredEffect effect) {
        var durable = durability();
        if (effect instanceof HeldReply reply && reply.ask().hasLostChange()) {
            HeldReply.refuseForLostChange(effect);
        } else if (durable != null && plan.durable() && !hasPassivated()) {
            durable.output().releaseAfterCallback(effect);
        } else {
            afterOwnCommit(effect);
        }
    }

    /** Implements {@link Receiver#afterCommit}. */
    public final void afterCommit(DeferredEffect effect) {
        if (isHolding()) {
            hold(effect);
        } else {
            afterOwnCommit(effect);
        }
    }

    /** Called when the running handler uses a {@code ReplyTo} of this actor. */
    void onOwnEffect(DeferredEffect effect) {}

    /** Like {@link #whenDurable}, but ignores the actor whose handler the current thread is running. */
    final void afterOwnCommit(DeferredEffect effect) {
        var durable = durability();
        if (hasPassivated()) {
            // The ask arrived during passivation, and the next activation has handled it.
            forwarding().whenDurable(effect);
        } else if (durable == null) {
            effect.release();
        } else {
            durable.output().releaseWhenDurable(effect);
        }
    }

    @Override
    public final boolean awaitBriefly(BooleanSupplier done) {
        var durable = durability();
        return (durable == null || durable.output().helpJournal(done))
                ? environment.dispatcher().awaitBriefly(done)
                : done.getAsBoolean();
    }

    /** An effect that another actor caused on the cell's behalf. It waits for that actor's commit, then the cell's. */
    private record RelayedEffect(NamedCell cell, DeferredEffect effect) implements DeferredEffect {
        @Override
        public void release() {
            cell.afterCallback(effect);
        }

        @Override
        public void refuse(String reason, Throwable cause) {
            effect.refuse(reason, cause);
        }
    }
}
