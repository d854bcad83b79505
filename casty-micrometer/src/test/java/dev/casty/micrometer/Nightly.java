package dev.casty.micrometer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;
import javax.tools.ToolProvider;

/** An actor with a schedule. It is compiled separately, because every system that can see a schedule starts it. */
final class Nightly implements AutoCloseable {
    private static final String SOURCE = """
        import dev.casty.annotation.*;
        import dev.casty.schedule.Schedule;
        @Actor(methods = true) @Keyed("cleanup") final class Cleanup {
            @On @Schedule(name = "cleanup", cron = "30 2 * * *", zone = "Europe/Berlin") void run() {}
        }
        """;

    private final URLClassLoader loader;

    Nightly(Path folder) throws IOException {
        var source = Files.writeString(folder.resolve("Cleanup.java"), SOURCE).toString();
        var classPath = System.getProperty("java.class.path");
        int status = ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:full", "-cp", classPath, "-d", folder.toString(), source);
        assertThat(status).as("the exit status of javac").isZero();
        loader = new URLClassLoader(new URL[] {folder.toUri().toURL()}, Nightly.class.getClassLoader());
    }

    /** Starts a system that sees the schedule. */
    ActorSystem start(Supplier<ActorSystem> system) {
        var thread = Thread.currentThread();
        var previous = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            return system.get();
        } finally {
            thread.setContextClassLoader(previous);
        }
    }

    @Override
    public void close() throws IOException {
        loader.close();
    }
}
