package dev.casty.cluster.wire;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorStoppedException;
import dev.casty.AskCycleException;
import dev.casty.AskException;
import dev.casty.MailboxFullException;
import dev.casty.UnhandledMessageException;
import dev.casty.cluster.NodeUnreachableException;
import dev.casty.cluster.OwnerUnavailableException;
import dev.casty.cluster.QuorumUnavailableException;
import dev.casty.cluster.UnknownTypeException;
import io.netty.buffer.Unpooled;
import java.util.List;
import org.junit.jupiter.api.Test;

class FailureCodecTest {
    @Test
    void aRejectionIsUnprocessedOnEveryNode() {
        assertThat(List.of(
                        new MailboxFullException("full"),
                        new OwnerUnavailableException("moving"),
                        new UnknownTypeException("unknown")))
                .noneMatch(failure -> transmit(failure).mayHaveBeenProcessed());
    }

    @Test
    void aFailureThatIsKnownToBeUnprocessedStaysSoAndKeepsItsText() {
        assertThat(List.of(
                        new ActorStoppedException("stopped", null, false),
                        new UnhandledMessageException("unhandled", false),
                        new AskCycleException("cycle", false)))
                .allSatisfy(failure -> {
                    assertThat(transmit(failure).mayHaveBeenProcessed()).isFalse();
                    assertThat(transmit(failure)).hasMessage(failure.getMessage());
                });
    }

    @Test
    void anyOtherFailureMayHaveBeenProcessedWhateverItsText() {
        assertThat(List.of(
                        new ActorStoppedException("stopped (not processed)", null, true),
                        new UnhandledMessageException("unhandled", true),
                        new AskCycleException("cycle", true),
                        new NodeUnreachableException("down"),
                        new QuorumUnavailableException("no quorum")))
                .allMatch(failure -> transmit(failure).mayHaveBeenProcessed());
    }

    private static AskException transmit(AskException failure) {
        var bytes = Unpooled.buffer();
        FailureCodec.write(bytes, failure);
        return FailureCodec.read(bytes).toException();
    }
}
