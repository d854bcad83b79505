package dev.casty.cluster.failure;

import dev.casty.ActorFailedException;
import dev.casty.ActorStoppedException;
import dev.casty.AskException;
import dev.casty.cluster.FailureDescriber;
import dev.casty.cluster.RemoteFailure;
import dev.casty.cluster.wire.FailureCodec;
import dev.casty.codec.CodecException;
import dev.casty.codec.Surroundings;
import dev.casty.runtime.host.AskFailure;
import dev.casty.runtime.spec.TypeIndex;
import io.netty.buffer.ByteBuf;
import java.util.List;

/**
 * Serializes ask failures, and normalizes them so that local and remote callers see the same cause.
 *
 * <p>On the wire, the serialized cause follows its class name and message. A node that doesn't know the exception class
 * reads only those two. Thread-safe.
 */
public final class AskFailures {
    private final FailureAttributes attributes;
    private final CauseCodec causes;

    /**
     * Creates an instance that uses the installed {@link FailureDescriber} services.
     *
     * @param actors the actor types whose exceptions can be serialized
     * @param addresses serializes the refs in exceptions
     */
    public AskFailures(TypeIndex actors, Surroundings addresses) {
        this(actors, addresses, FailureAttributes.installedDescribers());
    }

    AskFailures(TypeIndex actors, Surroundings addresses, List<FailureDescriber> describers) {
        attributes = new FailureAttributes(describers);
        causes = new CauseCodec(actors, addresses, attributes);
    }

    /** Returns the failure as callers see it on every node. */
    public AskException toPortable(AskException failure) {
        var cause = failure.getCause();
        if (cause == null || !isCausedByActor(failure)) {
            return failure;
        }
        var portable = causes.toPortable(cause);
        return portable == cause ? failure : withCause(failure, portable);
    }

    /** Returns whether the cause was thrown by the actor or sent as its reply. */
    private static boolean isCausedByActor(AskException failure) {
        return failure instanceof ActorFailedException || failure instanceof ActorStoppedException;
    }

    private static AskException withCause(AskException failure, Throwable cause) {
        var text = String.valueOf(failure.getMessage());
        return failure instanceof ActorStoppedException
                ? new ActorStoppedException(text, cause)
                : new ActorFailedException(text, cause);
    }

    /** Writes a {@linkplain #toPortable portable} failure. */
    public void write(ByteBuf out, AskException portable) {
        FailureCodec.write(out, portable);
        var cause = portable.getCause();
        if (cause != null
                && isCausedByActor(portable)
                && (!(cause instanceof RemoteFailure) || FailureAttributes.arePresentIn(cause))) {
            causes.write(out, cause);
        }
    }

    /** Reads a failure, always representing its cause as a {@link RemoteFailure}. */
    public AskFailure readAsRemoteFailure(ByteBuf in) {
        var summary = FailureCodec.read(in);
        if (!in.isReadable() || !(summary.toException().getCause() instanceof RemoteFailure plain)) {
            return summary;
        }
        try {
            var cause = new RemoteFailure(
                    plain.className(), String.valueOf(plain.getMessage()), attributes.of(causes.read(in)));
            return () -> withCause(summary.toException(), cause);
        } catch (CodecException unknown) {
            return summary;
        }
    }

    /** Reads a failure, reconstructing its cause if this node knows the class. */
    public AskFailure read(ByteBuf in) {
        var summary = FailureCodec.read(in);
        if (!in.isReadable()) {
            return summary;
        }
        try {
            var cause = causes.read(in);
            return () -> withCause(summary.toException(), cause);
        } catch (CodecException unknown) {
            return summary;
        }
    }
}
