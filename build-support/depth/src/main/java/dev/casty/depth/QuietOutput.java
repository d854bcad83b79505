package dev.casty.depth;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Shows the output of a test class only if one of its tests fails, because many tests provoke failures that are logged.
 * {@code -Dcasty.output=all} turns that off, and so does selecting tests with {@code -Dtest}.
 */
public final class QuietOutput implements TestExecutionListener {
    private static final int MAX_BYTES = 256 << 10;

    private final Tail tail = new Tail();
    private final PrintStream out = System.out;
    private final PrintStream err = System.err;
    private final Thread onExit = new Thread(this::show);
    private boolean isCapturing;

    /** Called by JUnit, which finds this class as a service. */
    public QuietOutput() {}

    /** Keeps the end of the output, which is nearest to a failure. */
    private static final class Tail extends ByteArrayOutputStream {
        @Override
        public synchronized void write(byte[] bytes, int offset, int length) {
            super.write(bytes, offset, length);
            if (count > 2 * MAX_BYTES) {
                System.arraycopy(buf, count - MAX_BYTES, buf, 0, MAX_BYTES);
                count = MAX_BYTES;
            }
        }

        synchronized String take() {
            var text = toString(StandardCharsets.UTF_8);
            reset();
            return text;
        }
    }

    private static final class Capture extends PrintStream {
        Capture(Tail tail) {
            super(tail, true, StandardCharsets.UTF_8);
        }
    }

    /** A test that runs other tests starts a plan of its own, whose failures it expects. */
    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        isCapturing = !"all".equals(System.getProperty("casty.output"))
                && System.getProperty("test") == null
                && !(out instanceof Capture);
        if (isCapturing) {
            var capture = new Capture(tail);
            System.setOut(capture);
            System.setErr(capture);
            Runtime.getRuntime().addShutdownHook(onExit); // for a test that hangs
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            if (isCapturing) {
                result.getThrowable()
                        .ifPresent(Throwable::printStackTrace); // a quiet build's report has only the message
            }
            show();
        } else if (test.getUniqueIdObject().getLastSegment().getType().equals("class")) {
            tail.reset();
        }
    }

    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        if (isCapturing) {
            System.setOut(out);
            System.setErr(err);
            Runtime.getRuntime().removeShutdownHook(onExit);
        }
    }

    private void show() {
        out.print(tail.take());
        out.flush();
    }
}
