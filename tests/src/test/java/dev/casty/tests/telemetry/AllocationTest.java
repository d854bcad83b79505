package dev.casty.tests.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.casty.ActorSystem;
import dev.casty.tests.puppet.Puppet;
import dev.casty.tests.puppet.PuppetRef;
import dev.casty.tests.puppet.Script;
import java.lang.management.ManagementFactory;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/**
 * Measures the cost of sending a message when no listener is registered. It counts allocated bytes, which unlike time
 * don't depend on the machine's load.
 */
class AllocationTest {
    private static final int MESSAGES = 10_000;
    /** A mailbox node: the object header, the message and the next pointer. */
    private static final long SEND = 24;
    /** The ask, which doubles as its mailbox node, plus the future and a slot for the timeout. */
    private static final long ASK = 56 + 24 + 5;

    @Test
    void aSendAllocatesOnlyItsMailboxNode() {
        assertThat(bytesPerMessage(PuppetRef::send)).isLessThanOrEqualTo(SEND);
    }

    @Test
    void anAskAllocatesOnlyItselfAndAFuture() {
        assertThat(bytesPerMessage(PuppetRef::askAsync)).isLessThanOrEqualTo(ASK);
    }

    private static long bytesPerMessage(BiConsumer<PuppetRef, Puppet.Act> sending) {
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        var sent = new CompletableFuture<Void>();
        try (var system = ActorSystem.create()) {
            var puppet = system.actor(PuppetRef.spec(new Script()));
            // Keep the actor busy, so that no send has to schedule it.
            puppet.send(new Puppet.Act(ctx -> sent.join()));
            var message = new Puppet.Act(ctx -> {});
            sending.accept(puppet, message);

            long before = threads.getCurrentThreadAllocatedBytes();
            for (int i = 0; i < MESSAGES; i++) {
                sending.accept(puppet, message);
            }
            long each = (threads.getCurrentThreadAllocatedBytes() - before) / MESSAGES;
            sent.complete(null);
            return each;
        }
    }
}
