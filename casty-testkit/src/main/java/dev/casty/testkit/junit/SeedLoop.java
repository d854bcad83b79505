package dev.casty.testkit.junit;

import dev.casty.testkit.TestRun;
import dev.casty.testkit.junit.RunRequest.Purpose;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.function.Executable;
import org.junit.platform.commons.support.ReflectionSupport;
import org.opentest4j.TestAbortedException;

/** An invocation that performs all runs of a test without a {@link Fixture}, by calling its method repeatedly. */
final class SeedLoop implements TestInvocation {
    private final SeedSearch search;
    private final RunRequest first;
    private final TestRun firstRun;
    private volatile boolean hasStarted;

    SeedLoop(SeedSearch search) {
        this.search = search;
        first = search.first();
        firstRun = runFor(first);
    }

    private TestRun runFor(RunRequest attempt) {
        return new TestRun(attempt.seed(), attempt.decisions(), attempt.purpose() == Purpose.REPLAY, search.settings());
    }

    @Override
    public TestRun run() {
        return firstRun;
    }

    @Override
    public void callLifecycleMethod(Executable call) {
        throw new IllegalStateException("a test with lifecycle methods must have one invocation per run");
    }

    @Override
    public void callTestMethod(Executable call, ReflectiveInvocationContext<Method> method) throws Throwable {
        hasStarted = true;
        boolean hasPassed = false;
        Throwable skipped = null;
        for (var attempt = first; attempt != null; attempt = search.next()) {
            var run = attempt == first ? firstRun : runFor(attempt);
            var thrown = thrownBy(run, attempt == first ? call : () -> callAgain(method, run), method);
            if (thrown != null && run.isAbandoned()) {
                throw abandoned(attempt, thrown);
            } else if (attempt.purpose() == Purpose.REPLAY) {
                throw thrown != null && search.isOriginal(thrown)
                        ? FailedRun.withTrace(attempt.seed(), thrown, run)
                        : FailedRun.notReproduced(search.failure(), run);
            } else if (thrown == null) {
                hasPassed = true;
            } else if (thrown instanceof TestAbortedException) {
                skipped = thrown;
            } else {
                search.failed(attempt, thrown);
            }
        }
        if (!hasPassed && skipped != null) {
            throw skipped;
        }
    }

    /** A timeout during shrinking must not hide the failure that was being shrunk. */
    private AssertionError abandoned(RunRequest attempt, Throwable reason) {
        return attempt.purpose() == Purpose.SEARCH
                ? FailedRun.withSeed(attempt.seed(), reason)
                : FailedRun.withSeed(search.failure().seed(), search.failure().cause());
    }

    private static @Nullable Throwable thrownBy(
            TestRun run, Executable test, ReflectiveInvocationContext<Method> method) {
        try {
            run.runAndClose(method.getExecutable().getName(), test);
            return null;
        } catch (Throwable e) {
            return e;
        }
    }

    /** Passes the same arguments as JUnit did, except for those that belong to the simulation. */
    private static void callAgain(ReflectiveInvocationContext<Method> method, TestRun run) {
        var types = method.getExecutable().getParameterTypes();
        var arguments = method.getArguments().toArray();
        for (int i = 0; i < arguments.length; i++) {
            if (TestRun.provides(types[i])) {
                arguments[i] = run.parameter(types[i]);
            }
        }
        ReflectionSupport.invokeMethod(
                method.getExecutable(), method.getTarget().orElseThrow(), arguments);
    }

    /** The first run is still open if JUnit has resolved only some of the parameters. */
    @Override
    public void end() {
        if (!hasStarted) {
            firstRun.close();
        }
    }
}
