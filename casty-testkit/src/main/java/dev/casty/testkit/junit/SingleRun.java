package dev.casty.testkit.junit;

import dev.casty.testkit.TestRun;
import dev.casty.testkit.junit.RunRequest.Purpose;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.function.Executable;
import org.opentest4j.TestAbortedException;

/**
 * An invocation that consists of one run. The test's methods run on the thread that JUnit calls them on, so they see
 * the thread-local values of lifecycle methods and other extensions. The run records its trace as it goes, because it
 * can't be repeated without a new fixture.
 */
final class SingleRun implements TestInvocation {
    private final SeedSearch search;
    private final RunRequest attempt;
    private final TestRun run;

    /** The run's first exception, and the exception that JUnit received in its place. */
    private @Nullable Throwable failure;

    private @Nullable Throwable reported;

    SingleRun(SeedSearch search, RunRequest attempt) {
        this.search = search;
        this.attempt = attempt;
        run = new TestRun(attempt.seed(), attempt.decisions(), attempt.purpose() != Purpose.SHRINK, search.settings());
    }

    @Override
    public TestRun run() {
        return run;
    }

    @Override
    public void callLifecycleMethod(Executable call) throws Throwable {
        try {
            run.callLifecycleMethod(call);
        } catch (Throwable e) {
            throw report(e);
        }
    }

    @Override
    public void callTestMethod(Executable call, ReflectiveInvocationContext<Method> method) throws Throwable {
        try {
            run.callTestMethod(call);
        } catch (Throwable e) {
            throw report(e);
        }
    }

    @Override
    public synchronized void end() {
        try {
            run.close();
        } catch (RuntimeException | AssertionError e) {
            if (e != failure) {
                throwUnchecked(report(e));
            }
        }
        if (failure == null && attempt.purpose() == Purpose.SHRINK) {
            throw new TestAbortedException("Shrinking: the test passes without these random choices");
        }
        if (failure == null && attempt.purpose() == Purpose.REPLAY) {
            throw FailedRun.notReproduced(search.failure(), run);
        }
    }

    private static void throwUnchecked(Throwable thrown) {
        if (thrown instanceof Error error) {
            throw error;
        }
        throw (RuntimeException) thrown;
    }

    /** Synchronized because a test method that has timed out may still be running on a separate thread. */
    private synchronized Throwable report(Throwable thrown) {
        if (failure != null) {
            return attempt.purpose() == Purpose.SHRINK ? shrinkingResult(thrown) : thrown;
        }
        var cause = run.causeOf(thrown);
        failure = cause;
        if (run.isAbandoned()) {
            reported = FailedRun.withSeed(attempt.seed(), cause);
        } else if (attempt.purpose() == Purpose.SHRINK) {
            search.failed(attempt, cause);
            reported = shrinkingResult(cause);
        } else {
            reported = cause instanceof TestAbortedException ? cause : FailedRun.withTrace(attempt.seed(), cause, run);
        }
        return reported;
    }

    private static TestAbortedException shrinkingResult(Throwable cause) {
        return new TestAbortedException(
                "Shrinking: the test ends with " + cause.getClass().getSimpleName());
    }

    /**
     * Handles the failure that JUnit has reported for this invocation. Only a failure of the test's own methods is
     * shrunk: a timeout, or a failure that another extension raises, would also fail the runs that shrink it.
     */
    synchronized void failedWith(@Nullable Throwable result, boolean shrinks) {
        boolean isOwn = result == reported && !run.isAbandoned();
        if (shrinks && isOwn && failure != null && attempt.purpose() == Purpose.SEARCH) {
            search.failed(attempt, failure);
        } else {
            search.stop();
        }
    }
}
