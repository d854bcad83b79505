package dev.casty.runtime.actor.send;

import dev.casty.runtime.actor.host.ActorEndpoint;
import dev.casty.runtime.actor.host.EffectHolder;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.dispatch.Runner;
import dev.casty.runtime.dispatch.Task;
import dev.casty.spi.OnceKey;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Marks the thread that runs the block of a transaction. A message to a keyed or durable actor from there has almost certainly lost its
 * {@code within(tx)}, and would either wait for the transaction's own hold or survive its abort.
 */
public final class TransactionBlock {
    private static final ScopedValue<@Nullable TransactionBlock> CURRENT = ScopedValue.newInstance();

    /** Saves other programs the lookup. It need not be volatile, because only a thread that has written it depends on it. */
    private static boolean isInUse;

    /** The subtasks of a structured task scope inherit scoped values, but are no part of the block. */
    private final Thread thread = Thread.currentThread();

    /** A simulation may run another task on a thread that waits. */
    private final @Nullable Task task = Runner.currentTask();

    private final Runnable holdParticipants;

    private TransactionBlock(Runnable holdParticipants) {
        this.holdParticipants = holdParticipants;
    }

    /** Runs a block. {@code holdParticipants} is called before each of its queries; see {@link #beforeQuery}. */
    public static <T extends @Nullable Object> T run(Runnable holdParticipants, Supplier<T> block) {
        isInUse = true;
        return ScopedValue.where(CURRENT, new TransactionBlock(holdParticipants))
                .call(block::get);
    }

    /** Runs code that a block has called without the block's restrictions. */
    public static <T extends @Nullable Object> T outside(Supplier<T> code) {
        return ScopedValue.where(CURRENT, null).call(code::get);
    }

    public static boolean isRunning() {
        return current() != null;
    }

    private static @Nullable TransactionBlock current() {
        var block = isInUse && CURRENT.isBound() ? CURRENT.get() : null;
        return block != null && block.thread == Thread.currentThread() && block.task == Runner.currentTask()
                ? block
                : null;
    }

    /**
     * Must precede every query that reads stored state. In a block, it waits until all participants are held, so that
     * their earlier changes are stored and no others follow until the transaction ends.
     *
     * @throws dev.casty.transaction.TransactionAbortedException if a participant can't be held
     */
    public static void beforeQuery() {
        var block = current();
        var handler = EffectHolder.current();
        if (block != null) {
            block.holdParticipants.run();
        } else if (handler != null) {
            handler.beforeQuery();
        }
    }

    /** Throws if a block starts an effect that an abort wouldn't discard. The action completes "must not". */
    public static void forbid(String action) {
        if (isRunning()) {
            throw new IllegalStateException(
                    "the block of a transaction must not " + action + ", because that would not be part of it:"
                            + " do so after the transaction, or in a participant's handler");
        }
    }

    static void checkSend(ActorEndpoint receiver, Object message) {
        if (isInUse && isRunning() && (receiver.isKeyed() || receiver.isDurable())) {
            var name = Descriptions.name(message instanceof OnceKey.Request once ? once.message() : message);
            throw new IllegalStateException(
                    name + " was not sent to " + receiver.path() + ", because it would not be part of the running"
                            + " transaction: use ref.within(tx).ask(...), or send"
                            + " it after the transaction");
        }
    }
}
