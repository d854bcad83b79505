package dev.casty.runtime.cell;

import dev.casty.runtime.actor.ask.Ask;
import dev.casty.runtime.actor.ask.LoadShedder;
import dev.casty.runtime.actor.ask.RuntimeRequest;
import dev.casty.runtime.actor.durability.DurableLifecycle;
import dev.casty.runtime.actor.supervision.CellState;
import dev.casty.runtime.actor.work.Departure;
import dev.casty.runtime.actor.work.Work;
import dev.casty.runtime.cell.budget.MemoryBudget;
import dev.casty.runtime.cell.budget.Resident;
import dev.casty.runtime.time.Expiring;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Connects one activation of a cell to the {@link MemoryBudget}: it reports the actor's size, and passivates the actor
 * on request once it has no work.
 *
 * <p>The budget covers keyed actors, and any other actor with an idle time that was activated only because its
 * reminders or deliveries were due. An actor that may rely on its idle time is evicted only as a last resort, and
 * one whose state is not durable is never evicted.
 */
final class Residency extends Resident {
    private static final long DEFAULT_IDLE_NANOS = TimeUnit.MINUTES.toNanos(10);

    /** The measured size of the runtime's objects for one actor; see docs/decisions/memory-budget.md. */
    private static final int ACTOR_BYTES = 1_600;

    /** The size is reported again when it has changed by this fraction. */
    private static final int TOLERANCE = 8;

    /** An activation may wait until an ask has this many times as long left. */
    private static final int PATIENCE = 3;

    private static final int MAX_CHECKED_MESSAGES = 16;

    /** Lets a woken actor's expired timers fire, such as a call's deadline, for which it would be woken again. */
    private static final long DUE_GRACE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    // The failure histories of evicted actors may take this fraction of the budget, in addition to it.
    private static final int HISTORIES_PER_BUDGET = 8;
    private static final long MIN_HISTORY_BYTES = 1 << 20;
    private static final long MAX_HISTORY_BYTES = 32 << 20;

    private final Cell cell;

    /** Null for a keyed actor that is not durable. */
    private final @Nullable DurableLifecycle state;

    private long reportedBytes;

    /** The part of that size that the ids of {@code once} requests take. */
    private int idBytes;

    /** The timeout of the ask for which the state is being loaded. */
    private int timeoutMillis;

    private volatile boolean wasDue;
    private Stage stage = Stage.RESIDENT;
    private boolean isLastResort;

    private enum Stage {
        RESIDENT,
        /** Chosen for eviction. The budget may have pinned the actor since, because it takes too long. */
        CHOSEN,
        PINNED
    }

    private Residency(Cell cell, @Nullable DurableLifecycle state) {
        this.cell = cell;
        this.state = state;
    }

    private static Residency attach(Cell cell, DurableLifecycle state) {
        var residency = new Residency(cell, state);
        cell.cold().residency = residency;
        state.estimateHeap();
        return residency;
    }

    private MemoryBudget budget() {
        return cell.environment().memoryBudget();
    }

    // ---- the actor's thread

    /** Starts reading the state of a cell that is being launched, as soon as the budget allows it. */
    static void launch(Cell cell, DurableLifecycle state) {
        if (cell.plan().durable() && cell.isKeyed()) {
            cell.environment().memoryBudget().admit(attach(cell, state));
        } else {
            cell.prefetch(state);
        }
    }

    /** Ends the load. It must end before {@code OnStart} runs, which may wait for another activation. */
    static void recovered(Cell cell, DurableLifecycle state) {
        var residency = cell.cold().residency;
        boolean mayPassivate = residency != null || cell.cold().passivation != null || cell.isClustered();
        if (mayPassivate && state.isDue() && !cell.hasMessages()) {
            residency = residency == null ? attach(cell, state) : residency;
            residency.wasDue = true;
        }
        if (residency != null) {
            residency.reportSize();
        }
    }

    /** Adds a keyed actor that is not durable. It has no state to load, so it doesn't wait for room. */
    static void started(Cell cell) {
        if (cell.isKeyed() && !cell.plan().durable() && cell.cold().residency == null) {
            var residency = new Residency(cell, null);
            cell.cold().residency = residency;
            residency.reportSize();
        }
    }

    /** Called at the end of each batch, since every change of the size and the end of any work take one. */
    void afterBatch() {
        var cold = cell.cold();
        if (cold.stash != null && cold.stash.isUnneeded()) {
            cold.stash = null; // it has only held the message that started the actor, or a reminder
        }
        reportSize();
        if (stage == Stage.RESIDENT || !cell.isRunning() || cell.hasSystemMail()) {
            return; // another batch takes the system messages, which would reactivate a passivated cell
        }
        parkRetries();
        if (cell.is(CellState.RUNNING) && Dormancy.isDormant(cell) && hasParkedRetries()) {
            cell.inHook(() -> Dormancy.tryToStop(cell));
        } else if (stage == Stage.CHOSEN) {
            tryToLeave();
        } else if (isIdle() && mayLeave()) {
            stage = Stage.RESIDENT;
            budget().unpin(this);
        }
    }

    /** An outage of a receiver would otherwise keep all of its senders in memory. */
    private void parkRetries() {
        if (state != null && cell.is(CellState.RUNNING) && !cell.hasMessages() && !isPinned() && !isSpared()) {
            long share = budget().limitBytes() / HISTORIES_PER_BUDGET;
            state.parkRetries(Math.clamp(share, MIN_HISTORY_BYTES, MAX_HISTORY_BYTES));
        }
    }

    private boolean hasParkedRetries() {
        return state != null && state.hasParkedRetries();
    }

    private boolean isIdle() {
        return cell.is(CellState.RUNNING) && !UnfinishedWork.delays(cell, Departure.EVICTION);
    }

    private boolean isPinned() {
        return UnfinishedWork.has(cell, Departure.EVICTION, Work.Treatment.PIN);
    }

    private void reportSize() {
        long bytes = ACTOR_BYTES + (state == null ? 0 : state.heapBytes());
        if (Math.abs(bytes - reportedBytes) > reportedBytes / TOLERANCE) {
            reportedBytes = bytes;
            idBytes = state == null ? 0 : (int) Math.min(state.idBytes(), Integer.MAX_VALUE);
            budget().resize(this, bytes);
        }
    }

    private void tryToLeave() {
        if (cell.cold().passivation == null && !cell.isKeyed()) {
            end(cell); // a clustered actor turns out to have no idle time
        } else if (isSpared() && !wouldLoseState()) {
            stage = Stage.RESIDENT;
            budget().spare(this, reliesOnIdleTime());
        } else if (!mayLeave() || isPinned()) {
            stage = Stage.PINNED;
            budget().pin(this);
        } else if (isIdle() && budget().unpin(this)) {
            stage = Stage.RESIDENT;
        } else {
            cell.inHook(() -> Passivation.passivateIfIdle(cell));
        }
    }

    /** A stored {@code ReplyTo} is rarely in a callback too, and losing that reply is reported as a dead letter. */
    private boolean isSpared() {
        return !isLastResort && (reliesOnIdleTime() || UnfinishedWork.has(cell, Work.REPLY_TO));
    }

    /**
     * A stop hook may treat the passivation as a timeout. An idle time above the default is a request to stay in memory,
     * unless the actor was activated only because it was due.
     */
    private boolean reliesOnIdleTime() {
        var passivation = cell.cold().passivation;
        return (cell.type().hasStopHook() && cell.instanceIfAny() != null)
                || (!wasDue && passivation != null && passivation.idleNanos() > DEFAULT_IDLE_NANOS);
    }

    /** A dormant cell stops by itself. An actor that is still due would be woken again at once, and so on forever. */
    private boolean mayLeave() {
        return cell.cold().passivation != null
                && !wouldLoseState()
                && !(wasDue && state != null && state.isDue())
                && cell.instanceIfAny() != null;
    }

    private boolean wouldLoseState() {
        return state == null && !(cell.type().isStateless() && hasOnlySharedDependencies());
    }

    /** A dependency that is created for each instance, such as a prototype bean, may hold the actor's state. */
    private boolean hasOnlySharedDependencies() {
        var provisions = cell.factory().bindings(cell.environment().provisions());
        return cell.factory().requirements().stream().allMatch(provisions::isShared);
    }

    /** Releases the share of a cell that has stopped or been passivated. */
    static void end(Cell cell) {
        var residency = cell.cold().residency;
        if (residency != null) {
            cell.cold().residency = null;
            boolean isPassivated = cell.is(CellState.PASSIVATED) || cell.hasPassivated();
            if (isPassivated && residency.stage == Stage.CHOSEN) {
                residency.budget().removeEvicted(residency, residency.idBytes);
            } else {
                residency.budget().remove(residency);
            }
        }
    }

    // ---- any thread

    @Override
    protected Class<?> actorClass() {
        return cell.type().standsFor().actorClass();
    }

    @Override
    protected long lastUseNanos(long otherwise) {
        var passivation = cell.cold().passivation;
        return passivation == null ? otherwise : passivation.lastActivityNanos(otherwise);
    }

    /** A bounded mailbox would fill up, and a cell that is being retired holds up a move. */
    @Override
    protected boolean isUrgent(long waitedNanos, boolean isOverloaded) {
        Predicate<Object> cannotWait =
                each -> !(isOverloaded && mayBeShed(each)) && nanosLeft(each, waitedNanos) / PATIENCE <= waitedNanos;
        return cell.isBounded() || cell.isTerminating() || cell.find(cannotWait, MAX_CHECKED_MESSAGES) != null;
    }

    /** A cluster reads the state before it creates the cell, and sheds before that. */
    private boolean mayBeShed(@Nullable Object element) {
        return element instanceof Ask ask && !cell.isClustered() && LoadShedder.mayShedBeforeLoad(ask, cell.type());
    }

    @Override
    protected long timeoutNanos() {
        return TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
    }

    private static long nanosLeft(Object element, long waitedNanos) {
        if (element instanceof Ask ask && ask.message() instanceof RuntimeRequest request && request.isUrgent()) {
            return 0;
        }
        long left = element instanceof Ask ask ? ask.nanosLeft() : Long.MAX_VALUE;
        // An asynchronous ask knows only its whole timeout.
        return element instanceof Expiring timed ? Math.min(left, timed.timeoutNanos() - waitedNanos) : left;
    }

    @Override
    protected boolean isEnding() {
        return cell.is(CellState.PASSIVATING) || cell.isStopping() || cell.is(CellState.PASSIVATED);
    }

    /** Until the first batch is submitted, the caller is the consumer of the mailbox. */
    @Override
    protected void load() {
        var first = cell.isBounded() || cell.hasUnstashed() ? null : cell.peek();
        if (!(first instanceof Ask ask && mayBeShed(ask)) || LoadShedder.admitsToLoad(ask)) {
            read();
            return;
        }
        try {
            // A cancellation admits the next activation, which on one thread would recurse through the whole queue.
            cell.environment().callbacks().execute(this::shedAndRead);
        } catch (RejectedExecutionException closed) {
            read();
        }
    }

    private void shedAndRead() {
        var environment = cell.environment();
        long loadNanos = budget().nanosRequiredForLoad();
        while (cell.peek() instanceof Ask ask
                && mayBeShed(ask)
                && environment.shedder().shedsBeforeLoad(ask, loadNanos, environment.scheduler())) {
            cell.remove();
        }
        if (cell.hasMessages()
                || cell.hasSystemMail()
                || cell.isTerminating()
                || !Passivation.isActivatedOnDemand(cell)) {
            read();
        } else {
            cell.cold().residency = null;
            budget().cancel(this);
            Passivation.cancelActivation(cell);
        }
    }

    private void read() {
        var durable = cell.durable();
        var first = cell.peek();
        durable.lifecycle().prefetch(() -> {
            var timeout = cell.peek() instanceof Ask ask ? LoadShedder.timeoutOf(ask) : null;
            timeoutMillis = (int) Math.min(
                    TimeUnit.MILLISECONDS.convert(
                            timeout != null ? timeout : cell.environment().askTimeout()),
                    Integer.MAX_VALUE);
            cell.environment().dispatcher().execute(cell);
        });
        if (first != null) {
            durable.input().enqueued(first); // so that the lookup of its id doesn't need a round trip of its own
        }
    }

    @Override
    protected void evict(boolean isLastResort) {
        if (wasDue) {
            cell.environment().scheduler().schedule(DUE_GRACE_NANOS, () -> requestPassivation(isLastResort));
        } else {
            requestPassivation(isLastResort);
        }
    }

    /** The actor passivates only after it has taken this request, which would otherwise reactivate it. */
    private void requestPassivation(boolean isLastResort) {
        if (!isEnding()) {
            cell.runBetweenMessages(() -> {
                stage = Stage.CHOSEN;
                this.isLastResort = isLastResort;
            });
        }
    }
}
