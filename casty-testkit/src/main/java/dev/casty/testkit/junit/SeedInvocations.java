package dev.casty.testkit.junit;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestWatcher;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Creates the invocations of a test template. JUnit runs each invocation before it requests the next one. */
final class SeedInvocations {
    private SeedInvocations() {}

    static Stream<TestTemplateInvocationContext> of(ExtensionContext template) {
        var search = new SeedSearch(template);
        if (Fixture.find(template).isEmpty()) {
            return Stream.of(invocation(template.getDisplayName(), store(new SeedLoop(search))));
        }
        if (search.settings().seeds() <= 1) {
            return Stream.of(invocation(template.getDisplayName(), store(new SingleRun(search, search.first()))));
        }
        // Shrinking needs the result of each run before it can choose the next.
        boolean shrinks = template.getExecutionMode() == ExecutionMode.SAME_THREAD;
        return Stream.iterate(
                        Optional.of(search.first()),
                        Optional::isPresent,
                        previous -> Optional.ofNullable(search.next()))
                .map(Optional::orElseThrow)
                .map(attempt -> {
                    var run = new SingleRun(search, attempt);
                    return invocation(nameOf(attempt), store(run), new FailureWatcher(run, shrinks));
                });
    }

    private static String nameOf(RunRequest attempt) {
        return switch (attempt.purpose()) {
            case SEARCH -> "seed " + attempt.seed();
            case SHRINK -> "shrinking seed " + attempt.seed();
            case REPLAY -> "seed " + attempt.seed().number() + ", shrunk";
        };
    }

    private static BeforeEachCallback store(TestInvocation invocation) {
        return invocation::storeIn;
    }

    private static TestTemplateInvocationContext invocation(String name, Extension... extensions) {
        return new NamedInvocation(name, List.of(extensions));
    }

    private record NamedInvocation(String name, List<Extension> extensions) implements TestTemplateInvocationContext {
        @Override
        public String getDisplayName(int index) {
            return name;
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            return extensions;
        }
    }

    /** Sees the final result of an invocation, which includes timeouts and the failures of other extensions. */
    private record FailureWatcher(SingleRun run, boolean shrinks) implements TestWatcher {
        @Override
        public void testFailed(ExtensionContext context, @Nullable Throwable cause) {
            run.failedWith(cause, shrinks);
        }
    }
}
