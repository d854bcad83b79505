package dev.casty.tests.sharing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.CapturedLog;
import dev.casty.tests.fixtures.ApplicationLoader;
import dev.casty.tests.fixtures.Released;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The generated code of earlier releases can't give a field that is declared as a class its collection back. */
class ReleasedSharingTest {
    private static final String PROGRAM = """
        import dev.casty.ActorSystem;
        import dev.casty.annotation.*;
        import java.util.*;

        @Actor @Durable final class Drafts {
            record Write() {}
            static final Map<String, List<String>> REGISTRY = new HashMap<>();
            ArrayList<String> drafts = new ArrayList<>();
            Drafts() { REGISTRY.put("drafts", drafts); }
            @On void write(Write order) { drafts.add("draft"); }
        }

        public final class Program implements Runnable {
            public void run() {
                var journal = new dev.casty.journal.MemoryJournal();
                for (int start = 0; start < 2; start++) {
                    try (var system = ActorSystem.builder().journal(journal).build()) {
                        system.actor("drafts", DraftsRef.spec()).ask(new Drafts.Write(), java.time.Duration.ofMinutes(1));
                    }
                }
            }
        }
        """;

    @Test
    void aSharedCollectionThatRecoveryReplacesIsReported(@TempDir Path classes) throws Exception {
        compileWithRelease(classes);

        try (var loader = new ApplicationLoader(classes);
                var log = new CapturedLog()) {
            loader.run((Runnable) loader.loadClass("Program").getConstructor().newInstance());

            assertThat(log.messages())
                    .filteredOn(each -> each.contains("which recovery has replaced"))
                    .singleElement()
                    .asString()
                    .contains("the field drafts", "Declare the field final");
        }
    }

    /** A compiler in this JVM would load today's processor from the class path. */
    private static void compileWithRelease(Path classes) throws Exception {
        var release = Released.classPath("8f712c37", "runtime", "processor", "annotations");
        var source = Files.writeString(classes.resolve("Program.java"), PROGRAM);
        var javac = Path.of(System.getProperty("java.home"), "bin", "javac").toString();
        var compiler = new ProcessBuilder(
                        javac, "-cp", release, "-processorpath", release, "-d", classes.toString(), source.toString())
                .redirectErrorStream(true)
                .start();
        var output = new String(compiler.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(compiler.waitFor()).as(output).isZero();
    }
}
