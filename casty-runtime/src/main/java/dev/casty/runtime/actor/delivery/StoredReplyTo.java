package dev.casty.runtime.actor.delivery;

import dev.casty.ReplyTo;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.dispatch.Runner;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The {@link ReplyTo} of a {@code once} request or a call to a durable actor. It refers to an entry in that actor's state
 * rather than to a waiting caller, so it stays valid across restarts and failovers.
 *
 * <p>In the actor's own handlers, a reply is part of the handler's change. The instance that the handler received also
 * works on other threads, for as long as the activation lasts.
 */
public final class StoredReplyTo implements ReplyTo<Object> {
    private final String key;
    private final long stamp;
    private final @Nullable Owner origin;

    private volatile boolean wasWritten;
    private volatile @Nullable BooleanSupplier guard;

    /** Stores the replies of an actor. */
    public interface Owner {
        /** Answers a pending request, with the failure unless that is null. */
        void answerRequest(StoredReplyTo request, @Nullable Object reply, @Nullable Throwable failure);

        /** Whether a handler is running whose actor has this request as pending. */
        default boolean owesReply(StoredReplyTo request) {
            return false;
        }
    }

    /**
     * Creates a handle.
     *
     * @param stamp a random number that tells the request from any other with the same key
     * @param origin the thread-safe way to the actor, or null if the handle was deserialized
     */
    public StoredReplyTo(String key, long stamp, @Nullable Owner origin) {
        this.key = key;
        this.stamp = stamp;
        this.origin = origin;
    }

    /** Reads a handle, which is the only kind of recipient that is written as a map. */
    public static StoredReplyTo read(Unpacker in) {
        in.unpackSingleEntry("the reply address of a request");
        return new StoredReplyTo(in.unpackString(), in.unpackLong(), null);
    }

    public void write(Packer out) {
        out.packMapHeader(1);
        out.packString(key);
        out.packLong(stamp);
        wasWritten = true;
    }

    /** Whether this handle has been serialized, so that the reply presumably doesn't depend on this activation. */
    public boolean wasWritten() {
        return wasWritten;
    }

    /** Makes a reply from another thread depend on a check of the instance that has this handle, unless it already has one. */
    public void guard(BooleanSupplier hasLostChange) {
        if (guard == null) {
            guard = hasLostChange;
        }
    }

    public void markLostChange() {
        guard = () -> true;
    }

    public boolean hasLostChange() {
        var check = guard;
        return check != null && check.getAsBoolean();
    }

    public String key() {
        return key;
    }

    public long stamp() {
        return stamp;
    }

    @Override
    public void send(@Nullable Object reply) {
        owner().answerRequest(this, reply, null);
    }

    @Override
    public void fail(Throwable cause) {
        owner().answerRequest(this, null, Objects.requireNonNull(cause, "cause"));
    }

    private Owner owner() {
        // The running actor comes first, because the activation that created this handle may have ended.
        if (Runner.currentTask() instanceof Owner current && (origin == null || current.owesReply(this))) {
            return current;
        } else if (origin != null) {
            return origin;
        }
        throw new IllegalStateException("a stored ReplyTo of a once request or a call must be used in a handler of the"
                + " actor that received it, but was used on thread '"
                + Thread.currentThread().getName() + "'");
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof StoredReplyTo that && stamp == that.stamp && key.equals(that.key);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(stamp);
    }

    @Override
    public String toString() {
        return "ReplyTo(" + Long.toHexString(stamp) + ")";
    }
}
