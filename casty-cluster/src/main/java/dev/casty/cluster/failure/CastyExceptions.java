package dev.casty.cluster.failure;

import static dev.casty.cluster.failure.PartsCodec.caused;
import static dev.casty.cluster.failure.PartsCodec.made;
import static dev.casty.cluster.failure.PartsCodec.parts;
import static dev.casty.cluster.failure.PartsCodec.plain;

import dev.casty.ActorFailedException;
import dev.casty.ActorStoppedException;
import dev.casty.AskCycleException;
import dev.casty.AskInterruptedException;
import dev.casty.AskTimeoutException;
import dev.casty.MailboxFullException;
import dev.casty.NoReplyException;
import dev.casty.StateException;
import dev.casty.UnhandledMessageException;
import dev.casty.cluster.JoinTimeoutException;
import dev.casty.cluster.NodeUnreachableException;
import dev.casty.cluster.NotSentException;
import dev.casty.cluster.OwnerUnavailableException;
import dev.casty.cluster.QuorumUnavailableException;
import dev.casty.cluster.RemoteFailure;
import dev.casty.cluster.UnknownTypeException;
import dev.casty.codec.CodecException;
import dev.casty.journal.JournalException;
import dev.casty.journal.JournalFullException;
import dev.casty.spi.ExceptionType;
import java.util.List;

/** The codecs for Casty's own exceptions, which a handler may throw when, for example, one of its asks fails. */
final class CastyExceptions {
    private CastyExceptions() {}

    static List<ExceptionType<?>> all() {
        return List.of(
                caused(ActorFailedException.class, ActorFailedException::new),
                caused(ActorStoppedException.class, ActorStoppedException::new),
                plain(AskCycleException.class, AskCycleException::new),
                plain(AskInterruptedException.class, AskInterruptedException::new),
                plain(AskTimeoutException.class, AskTimeoutException::new),
                plain(MailboxFullException.class, MailboxFullException::new),
                plain(NoReplyException.class, NoReplyException::new),
                plain(UnhandledMessageException.class, UnhandledMessageException::new),
                plain(JoinTimeoutException.class, JoinTimeoutException::new),
                plain(NodeUnreachableException.class, NodeUnreachableException::new),
                caused(NotSentException.class, NotSentException::new),
                plain(OwnerUnavailableException.class, OwnerUnavailableException::new),
                plain(QuorumUnavailableException.class, QuorumUnavailableException::new),
                plain(UnknownTypeException.class, UnknownTypeException::new),
                caused(CodecException.class, CodecException::new),
                caused(JournalException.class, JournalException::new),
                caused(JournalFullException.class, JournalFullException::new),
                caused(StateException.class, StateException::new),
                made(
                        RemoteFailure.class,
                        2,
                        each -> parts(each.className(), each.getMessage()),
                        (in, cause) -> new RemoteFailure(String.valueOf(in.text()), String.valueOf(in.text()))));
    }
}
