package dev.casty.spring.testcontext;

import java.util.function.Consumer;
import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;

/** Tells {@link CachedContextEvictor} which test contexts are in use. Loaded only by Spring's test framework. */
final class CachedContextListener implements TestExecutionListener {
    @Override
    public void beforeTestClass(TestContext test) {
        prepareTestInstance(test);
    }

    /** A context that wasn't cached before the class has been loaded by now, because this listener is the last. */
    @Override
    public void prepareTestInstance(TestContext test) {
        withEvictor(test, evictor -> evictor.testStarted(test.getTestClass()));
    }

    @Override
    public void afterTestClass(TestContext test) {
        withEvictor(test, evictor -> {
            // In a context hierarchy, the parent must stay open unless it is the one that has the system.
            var mode = test.getApplicationContext().containsLocalBean("castyExclusiveResources")
                    ? HierarchyMode.CURRENT_LEVEL
                    : HierarchyMode.EXHAUSTIVE;
            evictor.testFinished(test.getTestClass(), () -> test.markApplicationContextDirty(mode));
        });
    }

    private static void withEvictor(TestContext test, Consumer<CachedContextEvictor> action) {
        if (test.hasApplicationContext()) {
            test.getApplicationContext()
                    .getBeanProvider(CachedContextEvictor.class)
                    .ifAvailable(action);
        }
    }
}
