package dev.casty.cluster.failure;

import static dev.casty.runtime.actor.failure.ConstructorArgsCodec.arguments;
import static dev.casty.runtime.actor.failure.ConstructorArgsCodec.custom;
import static dev.casty.runtime.actor.failure.ConstructorArgsCodec.messageOnly;
import static dev.casty.runtime.actor.failure.ConstructorArgsCodec.withCause;

import dev.casty.cluster.JoinTimeoutException;
import dev.casty.cluster.NodeUnreachableException;
import dev.casty.cluster.NotSentException;
import dev.casty.cluster.OwnerUnavailableException;
import dev.casty.cluster.QuorumUnavailableException;
import dev.casty.cluster.RemoteFailure;
import dev.casty.cluster.UnknownTypeException;
import dev.casty.spi.ExceptionType;
import java.util.List;

/** The codecs for the cluster's own exceptions, which a handler may throw when, for example, one of its asks fails. */
final class ClusterExceptions {
    private ClusterExceptions() {}

    static List<ExceptionType<?>> all() {
        return List.of(
                messageOnly(JoinTimeoutException.class, JoinTimeoutException::new),
                messageOnly(NodeUnreachableException.class, NodeUnreachableException::new),
                withCause(NotSentException.class, NotSentException::new),
                messageOnly(OwnerUnavailableException.class, OwnerUnavailableException::new),
                messageOnly(QuorumUnavailableException.class, QuorumUnavailableException::new),
                messageOnly(UnknownTypeException.class, UnknownTypeException::new),
                custom(
                        RemoteFailure.class,
                        2,
                        each -> arguments(each.className(), each.getMessage()),
                        (in, cause) -> new RemoteFailure(String.valueOf(in.text()), String.valueOf(in.text()))));
    }
}
