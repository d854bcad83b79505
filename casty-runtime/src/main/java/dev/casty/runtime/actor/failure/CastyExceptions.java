package dev.casty.runtime.actor.failure;

import static dev.casty.runtime.actor.failure.ConstructorArgsCodec.messageOnly;
import static dev.casty.runtime.actor.failure.ConstructorArgsCodec.withCause;

import dev.casty.ActorFailedException;
import dev.casty.ActorStoppedException;
import dev.casty.AskCycleException;
import dev.casty.AskInterruptedException;
import dev.casty.AskTimeoutException;
import dev.casty.InvalidKeyException;
import dev.casty.MailboxFullException;
import dev.casty.NoReplyException;
import dev.casty.RequestConflictException;
import dev.casty.StateException;
import dev.casty.UnhandledMessageException;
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
                withCause(ActorFailedException.class, ActorFailedException::new),
                withCause(ActorStoppedException.class, ActorStoppedException::new),
                messageOnly(AskCycleException.class, AskCycleException::new),
                messageOnly(AskInterruptedException.class, AskInterruptedException::new),
                messageOnly(AskTimeoutException.class, AskTimeoutException::new),
                messageOnly(InvalidKeyException.class, InvalidKeyException::new),
                messageOnly(MailboxFullException.class, MailboxFullException::new),
                messageOnly(NoReplyException.class, NoReplyException::new),
                messageOnly(RequestConflictException.class, RequestConflictException::new),
                messageOnly(UnhandledMessageException.class, UnhandledMessageException::new),
                withCause(CodecException.class, CodecException::new),
                withCause(JournalException.class, JournalException::new),
                withCause(JournalFullException.class, JournalFullException::new),
                withCause(StateException.class, StateException::new));
    }
}
