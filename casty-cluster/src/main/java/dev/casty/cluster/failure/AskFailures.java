package dev.casty.cluster.failure;

import dev.casty.ActorFailedException;
import dev.casty.ActorStoppedException;
import dev.casty.AskException;
import dev.casty.cluster.FailureDescriber;
import dev.casty.cluster.RemoteFailure;
import dev.casty.cluster.wire.FailureCodec;
import dev.casty.codec.CodecException;
import dev.casty.codec.Surroundings;
import dev.casty.runtime.host.Failure;
import dev.casty.runtime.host.TypeIndex;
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
    private final Causes causes;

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
        causes = new Causes(actors, addresses, attributes);
    }

    /** Returns the failure as callers see it on every node. */
    public AskException asSeenAnywhere(AskException why) {
        var cause = why.getCause();
        if (cause == null || !isOfActor(why)) {
            return why;
        }
        var seen = causes.seenAnywhere(cause);
        return seen == cause ? why : withCause(why, seen);
    }

    /** Returns whether the cause was thrown by the actor or sent as its reply. */
    private static boolean isOfActor(AskException why) {
        return why instanceof ActorFailedException || why instanceof ActorStoppedException;
    }

    private static AskException withCause(AskException why, Throwable cause) {
        var text = String.valueOf(why.getMessage());
        return why instanceof ActorStoppedException
                ? new ActorStoppedException(text, cause)
                : new ActorFailedException(text, cause);
    }

    /** Writes a {@linkplain #asSeenAnywhere portable} failure. */
    public void write(ByteBuf out, AskException seen) {
        FailureCodec.write(out, seen);
        var cause = seen.getCause();
        if (cause != null
                && isOfActor(seen)
                && (!(cause instanceof RemoteFailure) || FailureAttributes.arePresentIn(cause))) {
            causes.write(out, cause);
        }
    }

    /** Reads a failure, always representing its cause as a {@link RemoteFailure}. */
    public Failure readNamed(ByteBuf in) {
        var named = FailureCodec.read(in);
        if (!in.isReadable() || !(named.toException().getCause() instanceof RemoteFailure plain)) {
            return named;
        }
        try {
            var cause = new RemoteFailure(
                    plain.className(), String.valueOf(plain.getMessage()), attributes.of(causes.read(in)));
            return () -> withCause(named.toException(), cause);
        } catch (CodecException unknown) {
            return named;
        }
    }

    /** Reads a failure, reconstructing its cause if this node knows the class. */
    public Failure read(ByteBuf in) {
        var named = FailureCodec.read(in);
        if (!in.isReadable()) {
            return named;
        }
        try {
            var cause = causes.read(in);
            return () -> withCause(named.toException(), cause);
        } catch (CodecException unknown) {
            return named;
        }
    }
}
