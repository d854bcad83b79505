package dev.casty.runtime.dispatch;

import dev.casty.depth.Depth;
import java.util.ArrayDeque;
import org.jetbrains.lincheck.datastructures.IntGen;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Param;
import org.junit.jupiter.api.Test;

/** Model-checks bounded interleavings of the producer and the consumers. Public because Lincheck instantiates it. */
@Param(name = "value", gen = IntGen.class, conf = "1:9")
public class CallbackBatchModelTest {
    private static final int NONE = 0;

    private final CallbackBatch callbacks = new CallbackBatch(null);

    private record Numbered(int number) implements Runnable {
        @Override
        public void run() {}
    }

    @Operation(nonParallelGroup = "owner")
    public boolean add(@Param(name = "value") int value) {
        return callbacks.add(new Numbered(value));
    }

    @Operation
    public int poll() {
        return callbacks.poll() instanceof Numbered(int number) ? number : NONE;
    }

    @Test
    void everyCallbackIsTakenOnceAndNoneIsAddedAfterClosing() {
        new ModelCheckingOptions()
                .iterations(5)
                .invocationsPerIteration(Depth.scaled(300))
                .threads(3)
                .actorsPerThread(3)
                .sequentialSpecification(Closing.class)
                .check(CallbackBatchModelTest.class);
    }

    /** The sequential specification: a queue that closes when a poll finds it empty. */
    public static class Closing {
        private static final int CAPACITY = 4;

        private final ArrayDeque<Integer> callbacks = new ArrayDeque<>();
        private int added;
        private boolean closed;

        public boolean add(int value) {
            if (closed || added == CAPACITY) {
                return false;
            }
            added++;
            return callbacks.add(value);
        }

        public int poll() {
            var first = callbacks.pollFirst();
            closed |= first == null;
            return first == null ? NONE : first;
        }
    }
}
