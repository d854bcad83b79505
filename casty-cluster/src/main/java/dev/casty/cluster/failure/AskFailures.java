package dev.casty.cluster.failure;

import dev.casty.ActorFailedException;
import dev.casty.ActorStoppedException;
import dev.casty.AskException;
import dev.casty.cluster.FailureDescriber;
import dev.casty.cluster.RemoteFailure;
import dev.casty.cluster.wire.FailureCodec;
import dev.casty.codec.CodecException;
import dev.casty.codec.Surroundings;
import dev.casty.runtime.actor.failure.OutcomeCodec;
import dev.casty.runtime.actor.host.AskFailure;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.durable.spec.TypeIndex;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.Objects;

/**
 * Serializes ask failures, and normalizes them so that local and remote callers see the same cause.
 *
 * <p>On the wire, the serialized cause follows its class name and message. A node that doesn't know the exception class
 * reads only those two. Thread-safe.
 */
public final class AskFailures {
    /** Short enough that {@link FailureCodec} doesn't truncate the end, even with surrogate pairs. */
    private static final int MAX_MESSAGE_CHARS = 990;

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
        var portable = causes.toPortable(cause, OutcomeCodec.decodeRefusal(failure) != null);
        return portable == cause ? failure : withCause(failure, portable);
    }

    /**
     * Like {@link #toPortable}, but adds the root cause to the message if a {@link RemoteFailure} cuts it off. The
     * sender of a delivery reports that message to operators, and stores it with a dead letter.
     */
    public AskException toPortableWithRootCause(AskException failure) {
        var portable = toPortable(failure);
        if (portable == failure) {
            return failure;
        }
        var text = Descriptions.withRootCause(String.valueOf(failure.getMessage()), failure);
        return withCause(
                failure, Descriptions.abbreviate(text, MAX_MESSAGE_CHARS), Objects.requireNonNull(portable.getCause()));
    }

    /** Returns whether the cause was thrown by the actor or sent as its reply. */
    private static boolean isCausedByActor(AskException failure) {
        return failure instanceof ActorFailedException || failure instanceof ActorStoppedException;
    }

    private static AskException withCause(AskException failure, Throwable cause) {
        return withCause(failure, String.valueOf(failure.getMessage()), cause);
    }

    private static AskException withCause(AskException failure, String text, Throwable cause) {
        return failure instanceof ActorStoppedException
                ? new ActorStoppedException(text, cause, failure.mayHaveBeenProcessed())
                : new ActorFailedException(
                        cause instanceof RemoteFailure ? OutcomeCodec.withoutRefusalMark(text) : text, cause);
    }

    /** Unmarks a refusal whose class this node doesn't have, so that the caller gets it as a cause. */
    private static AskFailure withoutClass(AskFailure summary) {
        return () -> {
            var failure = summary.toException();
            return OutcomeCodec.decodeRefusal(failure) != null
                    ? withCause(failure, Objects.requireNonNull(failure.getCause()))
                    : failure;
        };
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

    /** Reads a failure, representing its cause as a {@link RemoteFailure} unless that is a declared refusal. */
    public AskFailure readAsRemoteFailure(ByteBuf in) {
        var summary = FailureCodec.read(in);
        if (OutcomeCodec.decodeRefusal(summary.toException()) != null) {
            return readCause(summary, in);
        }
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
        return readCause(FailureCodec.read(in), in);
    }

    private AskFailure readCause(AskFailure summary, ByteBuf in) {
        if (!in.isReadable()) {
            return withoutClass(summary);
        }
        try {
            var cause = causes.read(in);
            return () -> withCause(summary.toException(), cause);
        } catch (CodecException unknown) {
            return withoutClass(summary);
        }
    }
}
