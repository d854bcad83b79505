package dev.casty.runtime.cell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.runtime.manual.ManualDispatcher;
import dev.casty.runtime.system.LocalSystem;
import java.lang.StackWalker.StackFrame;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Checks that the calls between two turns stay within the JIT compiler's inlining depth. A deeper call would be a real
 * call for every message of every actor.
 */
class CallDepthTest {
    /** {@code -XX:MaxInlineLevel}. */
    private static final int MAX_INLINE_LEVEL = 15;
    /** The number of calls that a dispatcher needs to find the current thread's worker. */
    private static final int WORKER_LOOKUP_DEPTH = 3;

    private final ManualDispatcher dispatcher = new ManualDispatcher();
    private final LocalSystem system = ManualSystems.start("depth", dispatcher, () -> 1);

    @Test
    void theCallsBetweenTwoBatchesCanAllBeInlined() {
        var next = system.actor(Script.spec(Script::new));
        var first = system.actor(Script.spec(Script::new));
        dispatcher.runAll();
        var calls = new ArrayList<List<String>>();

        first.run((self, context) -> {
            dispatcher.onExecute(() -> calls.add(callsOfBatch()));
            next.run((other, _) -> null);
            return null;
        });
        dispatcher.runAll();

        assertThat(calls)
                .singleElement()
                .satisfies(all -> assertThat(all).hasSizeLessThanOrEqualTo(MAX_INLINE_LEVEL - WORKER_LOOKUP_DEPTH));
    }

    /** Returns the frames between the batch and the dispatcher's method, innermost first. */
    private static List<String> callsOfBatch() {
        return StackWalker.getInstance()
                .walk(frames -> frames.dropWhile(
                                frame -> !frame.getClassName().equals(ManualDispatcher.class.getName()))
                        .takeWhile(frame -> !isBatch(frame))
                        .map(StackFrame::toString)
                        .toList());
    }

    private static boolean isBatch(StackFrame frame) {
        return frame.getClassName().equals(ScheduledCell.class.getName())
                && frame.getMethodName().equals("run");
    }
}
