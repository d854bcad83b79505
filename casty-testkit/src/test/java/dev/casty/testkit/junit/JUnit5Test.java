package dev.casty.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

/** Runs this package's tests on JUnit 5.12, whose jars the build copies to {@code target/junit-5}. */
@Slow
class JUnit5Test {
    @Test
    void theExtensionWorksOnJUnit5() throws Exception {
        var thread = Thread.currentThread();
        var original = thread.getContextClassLoader();
        try (var loader = new URLClassLoader(classPath(), ClassLoader.getPlatformClassLoader())) {
            thread.setContextClassLoader(loader);
            var suite = loader.loadClass(Suite.class.getName()).getConstructor().newInstance();
            assertThat(((Callable<?>) suite).call()).isEqualTo("5.12.2");
        } finally {
            thread.setContextClassLoader(original);
        }
    }

    private static URL[] classPath() throws IOException {
        var urls = new ArrayList<URL>();
        try (var jars = Files.list(Path.of("target", "junit-5"))) {
            for (var jar : jars.toList()) {
                urls.add(jar.toUri().toURL());
            }
        }
        for (var entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            var file = new File(entry);
            if (!file.getName().startsWith("junit-")) {
                urls.add(file.toURI().toURL());
            }
        }
        return urls.toArray(URL[]::new);
    }

    /** Runs the tests, and returns the version of JUnit that has run them. */
    public static final class Suite implements Callable<String> {
        @Override
        public String call() {
            assertThat(Results.of(LifecycleTest.class).passed()).isPositive();
            assertThat(Results.of(FailureTest.class).passed()).isPositive();
            assertThat(Results.of(TimeoutTest.class).passed()).isPositive();
            return Test.class.getPackage().getImplementationVersion();
        }
    }
}
