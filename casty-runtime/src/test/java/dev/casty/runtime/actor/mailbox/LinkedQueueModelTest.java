package dev.casty.runtime.actor.mailbox;

import dev.casty.depth.Depth;
import java.util.ArrayDeque;
import org.jetbrains.lincheck.datastructures.IntGen;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Param;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Model-checks the interleavings of producers and one consumer. Public because Lincheck instantiates it. */
@Param(name = "value", gen = IntGen.class, conf = "1:3")
public class LinkedQueueModelTest {
    private final PlainQueue queue = new PlainQueue();

    @Operation
    public void push(@Param(name = "value") int value) {
        queue.push(value);
    }

    @Operation(nonParallelGroup = "consumer")
    public @Nullable Object poll() {
        return queue.poll();
    }

    @Operation(nonParallelGroup = "consumer")
    public boolean isEmpty() {
        return queue.isEmpty();
    }

    @Test
    void theQueueIsLinearizableToAFifoForOneConsumer() {
        new ModelCheckingOptions()
                .iterations(8)
                .invocationsPerIteration(Depth.scaled(500))
                .threads(3)
                .actorsPerThread(3)
                .sequentialSpecification(Fifo.class)
                .check(LinkedQueueModelTest.class);
    }

    /** The sequential specification. */
    public static class Fifo {
        private final ArrayDeque<Integer> messages = new ArrayDeque<>();

        public void push(int value) {
            messages.addLast(value);
        }

        public @Nullable Object poll() {
            return messages.pollFirst();
        }

        public boolean isEmpty() {
            return messages.isEmpty();
        }
    }
}
