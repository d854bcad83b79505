package dev.casty.runtime.durable.effects.context;

import dev.casty.SystemEvent;
import dev.casty.codec.CodecException;
import dev.casty.codec.Surroundings;
import dev.casty.runtime.actor.delivery.DeliveryBacklog;
import dev.casty.runtime.actor.delivery.DeliveryTerms;
import dev.casty.runtime.actor.host.DeferredEffect;
import dev.casty.runtime.actor.retry.RetryPolicy;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.actor.telemetry.EffectCounters.Count;
import dev.casty.runtime.durable.Persistence;
import dev.casty.runtime.durable.Rollback;
import dev.casty.runtime.durable.Turn;
import dev.casty.runtime.durable.parts.DeadLetterNote;
import dev.casty.runtime.durable.parts.DeliverySequence;
import dev.casty.runtime.durable.parts.Reminder;
import dev.casty.runtime.durable.parts.StateParts;
import dev.casty.runtime.durable.parts.StoredMessage;
import dev.casty.runtime.storage.readmodel.ReadModels;
import dev.casty.runtime.storage.readmodel.WakeHolds;
import dev.casty.spi.ActorType;
import dev.casty.spi.Addresses;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.SagaActor;
import dev.casty.stream.Emitted;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One stay of a durable actor in memory, as the components that carry out its effects share it. It ends when the actor stops,
 * passivates, moves, deletes its state or has to read it again; nothing is retried after that. Confined to the actor's thread.
 *
 * <p>Outside of a handler, components run only through {@link #run}. That calls them only while the activation is current, and
 * commits once afterward, so that none of them has to reckon with a commit that fails halfway through its work.
 */
public final class Activation {
    /** Odd, so that different entries give different products, and far from small numbers. */
    private static final long SPREAD = 0x9E3779B97F4A7C15L;

    /** Limits how often an evicted actor is activated for a retry. */
    private static final long MIN_RETRY_MILLIS = 5_000;

    public final EffectHost host;
    public final Turn turn;
    public final Persistence persistence;
    public final SystemEffects system;
    public final ReceiverLocator receivers;
    public final StateParts parts;
    public final FailureTracker failures;
    public final Bookkeeping bookkeeping;
    public final Inbox inbox;
    public final String path;
    /** The journal generation in which the state was read. */
    public final long journalGeneration;

    /**
     * The reminders of a previous activation that this process has evicted between two attempts, and that would
     * otherwise still be running. Empty once the actor has started.
     */
    public Set<String> resumedReminders = Set.of();

    /** The names of the reminders whose time the start hook has moved, and would move again at each restart. */
    public Set<String> remindersOfStartHook = Set.of();

    /** Whether backpressure holds back reminders, even while the actor runs to handle a reply. */
    public boolean isThrottled;

    private final Set<ActivationTimer> timers = HashSet.newHashSet(1);
    private volatile boolean isClosed;

    private @Nullable RelayCompaction compaction;
    private boolean isInTask;

    /** The effects that wait for the entry with which the running task ends; null if it has asked for none. */
    private @Nullable List<DeferredEffect> afterEntry;

    public Activation(EffectHost host, Turn turn, SystemEffects system) {
        this.host = host;
        this.turn = turn;
        this.system = system;
        receivers = host.receivers();
        persistence = turn.persistence();
        parts = persistence.state().parts();
        path = host.self().path();
        journalGeneration = persistence.ownership().generation();

        bookkeeping = new Bookkeeping(this);
        inbox = new Inbox(this);
        var retries = parts.retries();
        if (parts.hasReminders() && !retries.isEmpty() && retries.getFirst().process() == system.processId) {
            resumedReminders = parts.reminders().all().map(Reminder::name).collect(Collectors.toSet());
        }
        failures = new FailureTracker(path, type().actorClass(), system, retries);
        if (parts.hasOutbox()) {
            parts.outbox().storeRetries(List.of()); // with the next entry, after which they would be outdated
        }
    }

    /**
     * Returns the number that a sender and a receiver must agree on. A tenure counts as a generation, because another
     * process may have completed a delivery whose attempt is still on its way here.
     */
    public long generation() {
        return persistence.recovery().tenureOr(journalGeneration);
    }

    /** Returns when an evicted actor must be reactivated for a retry that is due after the given time. */
    public long wakeForRetry(long waitNanos) {
        return wallMillis() + Math.max(TimeUnit.NANOSECONDS.toMillis(waitNanos) + 1, MIN_RETRY_MILLIS);
    }

    /** Has the actor reactivated after its passivation if the wall clock is set back to before a time. */
    public void wakeIfClockFallsBelow(long millis) {
        system.clockWatch.add(path, millis, host.reactivation());
    }

    public ActorType<?, ?> type() {
        return turn.actor().actorType();
    }

    public Surroundings surroundings() {
        return turn.host().surroundings();
    }

    public boolean isSaga() {
        return SagaActor.class.isAssignableFrom(type().actorClass());
    }

    /** Whether the actor passes on the messages of others, which must not stay in its journal entries for long. */
    public boolean isRelay() {
        return DeliveryBacklog.SelfLimiting.class.isAssignableFrom(type().actorClass());
    }

    /** Returns null unless the actor's lease can be extended without a write. */
    public @Nullable WakeHolds wakeHolds() {
        return ReadModels.of(persistence.journal()).wakeHolds();
    }

    public void count(Count count) {
        system.events().count(type().actorClass(), count, 1);
    }

    public long nanoTime() {
        return system.clock().nanoTime();
    }

    public long wallMillis() {
        return system.clock().wallMillis();
    }

    /** Whether effects may still be carried out: the activation is open, and the journal has rejected no entry. */
    public boolean isCurrent() {
        return !isClosed && persistence.state().partsIfAny() == parts;
    }

    /** Whether this process resumes the actor's stored work now. */
    public boolean runsBackgroundWork() {
        return system.wakeControl().isOpen() && !leavesToOtherInstance();
    }

    /** Returns whether another instance is in charge of the actor's background work, and if so, has that look for it. Thread-safe. */
    public boolean leavesToOtherInstance() {
        var guard = persistence.recovery().guard();
        return guard != null && guard.tenure.summonIfSuperseded(type().stableName());
    }

    /** Whether the actor has an instance that can handle a message now. */
    public boolean canHandle() {
        var status = host.status();
        return status == EffectHost.Status.RUNNING || status == EffectHost.Status.THROTTLED;
    }

    public void close() {
        bookkeeping.close(isCurrent());
        isClosed = true;
        List.copyOf(timers).forEach(ActivationTimer::cancel);
    }

    /** Registers a timer that is being set, unless the activation has ended. */
    boolean add(ActivationTimer timer) {
        return isCurrent() && timers.add(timer);
    }

    void remove(ActivationTimer timer) {
        timers.remove(timer);
    }

    // ---- tasks

    /** Runs a task, and then writes the entry that it has asked for. Returns null without running it if the activation has ended. */
    public <T> @Nullable T call(Supplier<@Nullable T> task) {
        if (!isCurrent()) {
            return null;
        } else if (isInTask) {
            return task.get();
        }
        isInTask = true;
        try {
            return task.get();
        } finally {
            isInTask = false;
            commit();
        }
    }

    /** Like {@link #call}, and false if the activation has ended. */
    public boolean test(Supplier<@Nullable Boolean> task) {
        return Boolean.TRUE.equals(call(task));
    }

    /** Like {@link #call}. Returns whether the task has run. */
    public boolean run(Runnable task) {
        return test(() -> {
            task.run();
            return true;
        });
    }

    /** {@linkplain #run Runs} a task between two messages. Any thread. */
    public void runBetweenMessages(Runnable task) {
        if (isClosed) {
            return; // a task would reactivate a keyed actor that has stopped
        }
        host.runBetweenMessages(false, () -> run(task));
    }

    /** Returns a callback for any thread that {@linkplain #runBetweenMessages runs} a task with its argument. */
    public <T> Consumer<T> betweenMessages(Consumer<T> task) {
        return value -> runBetweenMessages(() -> task.accept(value));
    }

    private void commit() {
        var effects = afterEntry;
        if (effects == null) {
            return;
        }
        afterEntry = null;
        parts.writeBookkeepingSoon();
        if (parts.hasOutbox() && isRelay()) {
            compaction = compaction == null ? new RelayCompaction(this) : compaction;
            compaction.beforeCommit();
        }
        if (turn.phase().isOpen()) {
            effects.forEach(this::hold);
        } else {
            host.commit(effects);
        }
        bookkeeping.committed();
    }

    // ---- the journal

    /** Undoes what the running handler has done so far, as after a refusal. It may go on to make new changes, and to answer. */
    public void undoHandler(Throwable refusal) {
        turn.rollBack(Rollback.Cause.REFUSAL, refusal);
        turn.host().forgetAnswer();
    }

    /** Adds an effect to the running handler's change. */
    public void hold(DeferredEffect effect) {
        persistence.effects().hold(effect);
    }

    /** Makes the running task end with an entry. */
    public void write() {
        write(null);
    }

    /** Makes the running task end with an entry, and releases an effect when that is durable. */
    public void write(@Nullable DeferredEffect then) {
        afterEntry = afterEntry == null ? new ArrayList<>(1) : afterEntry;
        if (then != null) {
            afterEntry.add(then);
        }
        if (!isInTask) {
            commit();
        }
    }

    /** Makes the running task end with an entry, and runs another task when that is durable. */
    public void afterWrite(Runnable task) {
        write(DeferredEffect.of(() -> runBetweenMessages(task)));
    }

    /** Like {@link #write}, for the record of a message that has had no effect. It doesn't create a keyed actor. */
    public void writeRefusal(@Nullable DeferredEffect then) {
        turn.intents().recordsRefusal();
        write(then);
    }

    /** Releases an effect when all changes so far are durable, without asking for an entry. */
    public void whenDurable(DeferredEffect effect) {
        if (afterEntry == null) {
            turn.actor().afterCommit(effect);
        } else {
            afterEntry.add(effect);
        }
    }

    /** Stores the spec from which the actor is reactivated, if it can be encoded and is not stored yet. */
    public void storeSpec() {
        if (parts.activationRecord().bytes() == null) {
            try {
                parts.activationRecord().set(host.storedSpec());
            } catch (CodecException unencodable) {
                // The work resumes when the application spawns the actor.
            }
        }
    }

    /** A simulation repeats its random numbers after a restart, so the journal position and the time are mixed in. */
    public long newId() {
        return system.random().nextLong() + (persistence.lastChange() + wallMillis()) * SPREAD;
    }

    public DeliverySequence openSequence(GeneratedRef receiver, byte @Nullable [] storedSpec) {
        long id = newId();
        var address = encodeAddress(receiver);
        storeSpec();
        return parts.outbox().open(id, address, storedSpec);
    }

    public byte[] encodeAddress(GeneratedRef actor) {
        return persistence.state().encode(out -> Addresses.of(surroundings()).packAnyActor(out, actor));
    }

    // ---- messages

    /**
     * Encodes a message for an actor of the given type.
     *
     * @throws IllegalArgumentException if such an actor does not accept the message
     * @throws CodecException if the message is not serializable
     */
    public StoredMessage encode(Object message, ActorType<?, ?> receiver) {
        int number = receiver.messages().indexOf(message.getClass());
        if (number < 0) {
            throw new IllegalArgumentException(receiver.name() + " does not accept " + Descriptions.name(message));
        }
        var codecs = receiver.codecs();
        var codec = codecs.message(number);
        var bytes = persistence.state().encode(out -> codec.write(out, message));
        return StoredMessage.of(message, codecs, number, bytes);
    }

    /** Whether a delivery passes one of this actor's events to a follower. */
    public boolean isEvent(ActorType<?, ?> receiver, Object message) {
        var events = type().events();
        return events != null
                && events.followers().contains(receiver.standsFor().actorClass())
                && (message instanceof Emitted<?>
                        || events.protocol().messages().indexOf(message.getClass()) >= 0);
    }

    /** Decides the terms of an effect that this actor handles itself: a reply, a reminder or a stashed message. */
    public DeliveryTerms ownTerms(DeliveryTerms.Kind kind, Object message) {
        int attempts = RetryPolicy.defaultAttempts(host.plan().supervision(), type());
        return new DeliveryTerms(kind, attempts, RetryPolicy.settingsOf(message, type()), 0);
    }

    /**
     * Keeps a message that this actor could not handle as a dead letter to itself, and returns the id to resend it by.
     */
    public String keepDeadLetter(StoredMessage message, String cause, int attempts) {
        return parts.outbox().addDeadLetter(openSequence(host.self(), null), message, noteDeadLetter(cause, attempts));
    }

    /** Announces a new dead letter to the index of effects, and returns the note to store with it. */
    public String noteDeadLetter(String cause, int attempts) {
        system.changedActors().add(path);
        return new DeadLetterNote(cause, attempts, system.clock().instant()).text();
    }

    /**
     * Reports an effect that its handler has refused without a rollback. It counts as handled, so the report doesn't wait for the
     * commit, whose outcome this activation may never learn.
     */
    public void reportRefused(Object message, Throwable cause) {
        var reason = "its handler refused it: " + Descriptions.describe(cause);
        system.events().publishRefusedEffect(new SystemEvent.DeadLetter(path, message, reason), type().actorClass());
        turn.intents().recordsRefusal();
    }

    /** Returns the effect that reports a dead letter. */
    public DeferredEffect deadLetter(String receiver, Object message, String reason) {
        var event = new SystemEvent.DeadLetter(receiver, message, reason);
        var actorClass = type().actorClass();
        return DeferredEffect.of(() -> system.events().publishDeadEffect(event, actorClass), (why, cause) -> {
            // The write may have succeeded nonetheless, and no later activation would report the dead letter.
            var text = Descriptions.name(message) + " for " + receiver + " may have been dead-lettered: " + reason
                    + ". That is unconfirmed, because " + why + ". Check the effects of " + path;
            system.events().warn(actorClass, text);
        });
    }
}
