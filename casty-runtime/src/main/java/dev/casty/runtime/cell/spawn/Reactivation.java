package dev.casty.runtime.cell.spawn;

import dev.casty.ActorRef;
import dev.casty.ActorSpec;
import dev.casty.Supervision;
import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Surroundings;
import dev.casty.spi.ActorFactory;
import dev.casty.spi.ActorType;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides how a cell starts that the runtime has created from stored data, rather than the application by a spawn.
 *
 * <p>Such a cell must not bring a deleted actor back. If it finds a tombstone or no state, it stays <i>dormant</i>: it
 * has no instance, does the bookkeeping for its deliveries, and ends. Only a message starts an incarnation in it: a new
 * one, or one that the deleted incarnation has unstashed. A <i>placeholder</i> is a cell without a constructor, which is dormant whatever its state is.
 *
 * <p>The application's spawn takes precedence. It adopts the cell if that runs with the same spec, and otherwise
 * replaces it. Thread-safe.
 */
public final class Reactivation {
    private enum Stage {
        UNDECIDED,
        DORMANT,
        /** Dormant only until anything but a query's hold arrives. */
        POSTPONED,
        STARTED,
        ADOPTED
    }

    /** Decides whether the cell starts if the journal has no entries for it. */
    public enum WithoutState {
        STAY_DORMANT,
        /** The same, for a keyed actor whose first message is about to arrive. */
        AWAIT_MESSAGE,
        /** For the parent of a due child, which need not have written anything itself. */
        START_UNLESS_DELETED,
        /** For a clustered actor: the cluster knows that it has been spawned and not deleted. */
        START,
        /**
         * For a keyed actor in a cluster, which is activated before its owner knows why. It starts with its first message, or after a
         * moment if it was activated for a watch or by a move, but not if a query has only held it.
         */
        POSTPONE_START
    }

    /**
     * The facts about the stored state of the actor.
     *
     * @param isBlank whether the actor has written nothing. The cluster's record of its spec may be stored nonetheless
     * @param hasEnded whether it is a tombstone without messages for another incarnation
     * @param hasHistory whether it has ever had an entry, which a journal remembers for a while after a deletion
     */
    public record Found(boolean isBlank, boolean isStored, boolean hasEnded, boolean hasHistory) {}

    private final ActorSpec<?> spec;
    private final boolean isPlaceholder;
    private final WithoutState withoutState;
    private final AtomicReference<Stage> stage = new AtomicReference<>(Stage.UNDECIDED);

    private volatile boolean isStartCanceled;

    private Reactivation(ActorSpec<?> spec, boolean isPlaceholder, WithoutState withoutState) {
        this.spec = spec;
        this.isPlaceholder = isPlaceholder;
        this.withoutState = withoutState;
    }

    /** Creates a reactivation from a stored spec. */
    public static Reactivation of(ActorSpec<?> spec, WithoutState withoutState) {
        return new Reactivation(spec, false, withoutState);
    }

    /** Creates a placeholder for a durable actor whose constructor arguments are unknown. */
    public static <A, R extends ActorRef> Reactivation placeholder(ActorType<A, R> type) {
        ActorFactory<A> none = () -> {
            throw new AssertionError("a placeholder has no instance");
        };
        return new Reactivation(
                ActorSpec.of(type, none).supervision(Supervision.DEFAULT), true, WithoutState.STAY_DORMANT);
    }

    /** Creates the reactivation of a keyed actor to which a message is being sent. */
    public static Reactivation forMessage(ActorType<?, ?> type, String name) {
        return new Reactivation(placeholder(type).spec, true, WithoutState.AWAIT_MESSAGE).orKeyed(name);
    }

    public boolean isForMessage() {
        return withoutState == WithoutState.AWAIT_MESSAGE;
    }

    /** Returns a reactivation from the actor's name if that is a key of its class, and otherwise this one. */
    public Reactivation orKeyed(String name) {
        var key = spec.type().key();
        var keyed = key == null ? null : key.parse(name);
        return keyed == null ? this : of(keyed, withoutState);
    }

    public ActorSpec<?> spec() {
        return spec;
    }

    public boolean isPlaceholder() {
        return isPlaceholder;
    }

    /** Reads the state, and returns whether the cell stays without an instance. Runs on the actor's thread. */
    public boolean staysDormant(@Nullable Supplier<Found> state) {
        var before = stage.get();
        if (before == Stage.STARTED || before == Stage.ADOPTED) {
            return false;
        }
        boolean starts = !isPlaceholder;
        if (state != null && spec.durable()) {
            var found = state.get();
            if (withoutState == WithoutState.POSTPONE_START && found.isBlank()) {
                return stage.compareAndSet(before, Stage.POSTPONED);
            }
            starts &= found.isStored() ? !found.hasEnded() : startsWithoutState(found);
        }
        return stage.compareAndSet(before, starts ? Stage.STARTED : Stage.DORMANT) && !starts;
    }

    /** Whether the cell is dormant only because it might have been activated for a query. */
    public boolean isPostponed() {
        return stage.get() == Stage.POSTPONED;
    }

    /** Records that a query has held the cell, which explains its activation. */
    public void cancelPostponedStart() {
        isStartCanceled = true;
    }

    /** Whether a dormant cell that has waited for a message must start rather than stop. */
    public boolean startsWithoutMessage() {
        return isPostponed() && !isStartCanceled;
    }

    private boolean startsWithoutState(Found found) {
        return withoutState == WithoutState.START
                || withoutState == WithoutState.POSTPONE_START
                || (withoutState == WithoutState.START_UNLESS_DELETED && !found.hasHistory());
    }

    /** Forgets the decision to start, because another process has changed the state. */
    public void reconsider() {
        stage.compareAndSet(Stage.STARTED, Stage.UNDECIDED);
    }

    /** Records that a message has started an incarnation in the dormant cell. */
    public void revive() {
        stage.set(Stage.STARTED);
    }

    /** Whether the cell can serve a spawn of this spec. If not, it has to be replaced. */
    public boolean adopt(ActorSpec<?> requested, Surroundings surroundings) {
        var before = stage.get();
        if (before == Stage.ADOPTED) {
            return true;
        } else if (requested.type().standsFor() != spec.type().standsFor()) {
            return before == Stage.STARTED; // the name is taken, which the caller reports
        } else if (isPlaceholder || before == Stage.DORMANT || !isEquivalent(requested, surroundings)) {
            return false;
        }
        return stage.compareAndSet(before, Stage.ADOPTED) || adopt(requested, surroundings);
    }

    private boolean isEquivalent(ActorSpec<?> requested, Surroundings surroundings) {
        try {
            return requested.plan().equals(spec.plan())
                    && requested.passivateAfter().equals(spec.passivateAfter())
                    && arguments(requested, surroundings).equals(arguments(spec, surroundings));
        } catch (CodecException unencodable) {
            return false;
        }
    }

    private static ByteBuf arguments(ActorSpec<?> spec, Surroundings surroundings) {
        var out = Unpooled.buffer();
        spec.arguments().write(new Packer(out, surroundings));
        return out;
    }
}
