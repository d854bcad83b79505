package dev.casty.cluster.wire;

import static dev.casty.cluster.wire.Primitives.readByte;
import static dev.casty.cluster.wire.Primitives.readString;
import static dev.casty.cluster.wire.Primitives.writeString;

import dev.casty.ActorFailedException;
import dev.casty.ActorStoppedException;
import dev.casty.AskCycleException;
import dev.casty.AskException;
import dev.casty.MailboxFullException;
import dev.casty.NoReplyException;
import dev.casty.UnhandledMessageException;
import dev.casty.cluster.NodeUnreachableException;
import dev.casty.cluster.OwnerUnavailableException;
import dev.casty.cluster.QuorumUnavailableException;
import dev.casty.cluster.RemoteFailure;
import dev.casty.cluster.UnknownTypeException;
import dev.casty.runtime.actor.host.AskFailure;
import dev.casty.runtime.actor.telemetry.Descriptions;
import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/**
 * Serializes the failure of an ask for a remote caller: its kind and message, and its cause's class and message. The
 * serialized cause may follow; a reader that skips it gets a {@link RemoteFailure}.
 */
public final class FailureCodec {
    private static final int FAILED = 1;
    private static final int STOPPED = 2;
    private static final int STOPPED_BY_FAILURE = 3;
    private static final int NO_REPLY = 4;
    private static final int UNHANDLED = 5;
    private static final int MAILBOX_FULL = 6;
    private static final int CYCLE = 7;
    private static final int UNKNOWN_TYPE = 8;
    private static final int OWNER_UNAVAILABLE = 9;
    private static final int NODE_UNREACHABLE = 10;

    private static final int QUORUM_UNAVAILABLE = 11;

    /** Ends the text of a failure that is known to have had no effect, if its kind doesn't imply that.  */
    private static final String NOT_PROCESSED = " (not processed)";

    private static final int MAX_TEXT_BYTES = 8192;
    private static final int MAX_TEXT_CHARS = 2000;

    private FailureCodec() {}

    public static void write(ByteBuf out, AskException failure) {
        int kind = kindOf(failure);
        writeString(out.writeByte(kind), markedText(kind, failure));
        if (kind == FAILED || kind == STOPPED_BY_FAILURE) {
            var cause = failure.getCause() == null ? failure : failure.getCause();
            writeString(
                    out,
                    truncate(
                            cause instanceof RemoteFailure named
                                    ? named.className()
                                    : cause.getClass().getName()));
            writeString(out, textOf(cause));
        }
    }

    private static String markedText(int kind, AskException failure) {
        var text = truncate(String.valueOf(failure.getMessage()));
        boolean isEither = kind == STOPPED || kind == STOPPED_BY_FAILURE || kind == UNHANDLED || kind == CYCLE;
        return isEither && !failure.mayHaveBeenProcessed()
                ? text + NOT_PROCESSED
                : text.endsWith(NOT_PROCESSED) ? text + "." : text;
    }

    /** Returns the message of the {@link RemoteFailure} that represents this exception. */
    public static String textOf(Throwable cause) {
        return truncate(
                cause instanceof RemoteFailure ? String.valueOf(cause.getMessage()) : Descriptions.describe(cause));
    }

    private static int kindOf(AskException failure) {
        return switch (failure) {
            case ActorStoppedException stopped -> stopped.getCause() == null ? STOPPED : STOPPED_BY_FAILURE;
            case NoReplyException _ -> NO_REPLY;
            case UnhandledMessageException _ -> UNHANDLED;
            case MailboxFullException _ -> MAILBOX_FULL;
            case AskCycleException _ -> CYCLE;
            case UnknownTypeException _ -> UNKNOWN_TYPE;
            case OwnerUnavailableException _ -> OWNER_UNAVAILABLE;
            case NodeUnreachableException _ -> NODE_UNREACHABLE;
            case QuorumUnavailableException _ -> QUORUM_UNAVAILABLE;
            default -> FAILED;
        };
    }

    private static String truncate(String text) {
        return text.length() <= MAX_TEXT_CHARS ? text : text.substring(0, MAX_TEXT_CHARS) + "...";
    }

    public static AskFailure read(ByteBuf in) {
        int kind = readByte(in);
        var marked = readString(in, MAX_TEXT_BYTES);
        boolean mayHaveRun = !marked.endsWith(NOT_PROCESSED);
        var text = mayHaveRun ? marked : marked.substring(0, marked.length() - NOT_PROCESSED.length());
        return switch (kind) {
            case FAILED -> failed(text, readCause(in));
            case STOPPED -> stopped(text, null, mayHaveRun);
            case STOPPED_BY_FAILURE -> stopped(text, readCause(in), mayHaveRun);
            case NO_REPLY -> () -> new NoReplyException(text);
            case UNHANDLED -> () -> new UnhandledMessageException(text, mayHaveRun);
            case MAILBOX_FULL -> () -> new MailboxFullException(text);
            case CYCLE -> () -> new AskCycleException(text, mayHaveRun);
            case UNKNOWN_TYPE -> () -> new UnknownTypeException(text);
            case OWNER_UNAVAILABLE -> () -> new OwnerUnavailableException(text);
            case QUORUM_UNAVAILABLE -> () -> new QuorumUnavailableException(text);
            case NODE_UNREACHABLE -> () -> new NodeUnreachableException(text);
            default -> throw new MalformedException("unknown failure kind " + kind);
        };
    }

    private static RemoteFailure readCause(ByteBuf in) {
        return new RemoteFailure(readString(in, MAX_TEXT_BYTES), readString(in, MAX_TEXT_BYTES));
    }

    private static AskFailure failed(String text, RemoteFailure cause) {
        return () -> new ActorFailedException(text, cause);
    }

    private static AskFailure stopped(String text, @Nullable RemoteFailure cause, boolean mayHaveRun) {
        return () -> new ActorStoppedException(text, cause, mayHaveRun);
    }
}
