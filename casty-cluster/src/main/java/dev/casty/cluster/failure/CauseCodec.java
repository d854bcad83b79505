package dev.casty.cluster.failure;

import dev.casty.cluster.RemoteFailure;
import dev.casty.cluster.wire.FailureCodec;
import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Surroundings;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.actor.failure.ExceptionChains;
import dev.casty.runtime.actor.failure.ExceptionTypes;
import dev.casty.runtime.durable.spec.TypeIndex;
import dev.casty.spi.ExceptionType;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Serializes exceptions with their cause chains, replacing those that can't be serialized with a {@link RemoteFailure}.
 *
 * <p>An exception counts as serializable if it survives a round trip unchanged. Local callers get the replacement too,
 * so that behavior doesn't depend on location. Thread-safe.
 */
record CauseCodec(TypeIndex actors, Surroundings addresses, FailureAttributes attributes) {
    /** The maximum length of a cause chain. An exception in the last position is always replaced. */
    private static final int MAX_CHAIN = 8;

    /** A larger exception is replaced. */
    private static final int MAX_BYTES = 65_536;

    private static final int PARTS = 3;

    private static final ExceptionTypes OWN = ExceptionTypes.STANDARD.with(ClusterExceptions.all());

    private @Nullable ExceptionType<?> typeOf(Throwable exception) {
        var own = OWN.of(exception.getClass());
        return own == null ? actors.exceptions().of(exception.getClass()) : own;
    }

    private @Nullable ExceptionType<?> typeNamed(String name) {
        var own = name.equals(FailureAttributes.TYPE.stableName()) ? FailureAttributes.TYPE : OWN.named(name);
        return own == null ? actors.exceptions().named(name) : own;
    }

    /**
     * Returns the exception as callers see it on every node.
     *
     * @param isRefusal whether it is a declared refusal, which keeps its class even if its message changes
     */
    Throwable toPortable(Throwable thrown, boolean isRefusal) {
        return normalize(thrown, MAX_CHAIN, !isRefusal);
    }

    private Throwable normalize(Throwable thrown, int depthLeft, boolean mustBeEqual) {
        var type = typeOf(thrown);
        if (type == null || depthLeft == 1) {
            return toRemoteFailure(thrown);
        }
        var cause = thrown.getCause();
        var portable = cause == null ? null : normalize(cause, depthLeft - 1, true);
        var copy = copy(type, thrown, portable, mustBeEqual);
        if (copy == null) {
            return toRemoteFailure(thrown);
        }
        if (portable == cause) {
            return thrown;
        }
        copy.setStackTrace(thrown.getStackTrace());
        return copy;
    }

    private RemoteFailure toRemoteFailure(Throwable thrown) {
        if (thrown instanceof RemoteFailure already) {
            return already;
        }
        var failure =
                new RemoteFailure(thrown.getClass().getName(), FailureCodec.textOf(thrown), attributes.of(thrown));
        failure.setStackTrace(thrown.getStackTrace());
        return failure;
    }

    /** Returns the result of a serialization round trip, or null if it differs from the original. */
    private @Nullable Throwable copy(
            ExceptionType<?> type, Throwable thrown, @Nullable Throwable cause, boolean mustBeEqual) {
        try {
            var bytes = Unpooled.buffer();
            ExceptionChains.write(new Packer(bytes, addresses), type, thrown);
            if (bytes.readableBytes() > MAX_BYTES) {
                return null;
            }
            var copy = readOwn(new Unpacker(bytes, addresses), type, cause);
            var again = Unpooled.buffer();
            ExceptionChains.write(new Packer(again, addresses), type, copy);
            boolean isEqual = bytes.equals(again) && Objects.equals(thrown.getMessage(), copy.getMessage());
            return isEqual || !mustBeEqual ? copy : null;
        } catch (VirtualMachineError e) {
            throw e;
        } catch (RuntimeException | Error _) { // An accessor or the constructor threw, or a field is not serializable.
            return null;
        }
    }

    private static Throwable readOwn(Unpacker in, ExceptionType<?> type, @Nullable Throwable cause) {
        var exception = type.codec().read(in, cause);
        if (exception.getCause() != cause) {
            exception.initCause(cause);
        }
        return exception;
    }

    /** Writes a {@linkplain #toPortable portable} exception. */
    void write(ByteBuf out, Throwable portable) {
        write(new Packer(out, addresses), portable);
    }

    private void write(Packer out, Throwable portable) {
        ExceptionType<?> type = FailureAttributes.arePresentIn(portable)
                ? FailureAttributes.TYPE
                : Objects.requireNonNull(typeOf(portable), "type");
        out.packArrayHeader(PARTS);
        out.enter();
        out.packString(type.stableName());
        var cause = portable.getCause();
        if (cause == null) {
            out.packNil();
        } else {
            write(out, cause);
        }
        ExceptionChains.write(out, type, portable);
        out.leave();
    }

    /**
     * Reads an exception.
     *
     * @throws CodecException if this application doesn't know its class, or has an incompatible version of it
     */
    Throwable read(ByteBuf in) {
        try {
            return read(new Unpacker(in, addresses));
        } catch (CodecException e) {
            throw e;
        } catch (RuntimeException e) { // Thrown by the exception's constructor.
            throw new CodecException("an exception can't be deserialized: " + e, e);
        }
    }

    private Throwable read(Unpacker in) {
        if (in.unpackArrayHeader() != PARTS) {
            throw in.failure("expected an exception with its name and cause");
        }
        in.enter();
        var name = in.unpackString();
        var type = typeNamed(name);
        if (type == null) {
            throw in.failure("unknown exception type \"" + name + "\"");
        }
        var cause = in.tryNil() ? null : read(in);
        var exception = readOwn(in, type, cause);
        // The trace would show the decoding thread. The actor's node has logged the original one.
        exception.setStackTrace(new StackTraceElement[0]);
        in.leave();
        return exception;
    }
}
