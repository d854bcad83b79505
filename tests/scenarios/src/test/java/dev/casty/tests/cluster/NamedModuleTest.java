package dev.casty.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Jvm;
import dev.casty.depth.Rotating;
import dev.casty.depth.Slow;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs an application as a named module, on the module path of a separate JVM. */
@Slow
@Rotating
class NamedModuleTest {
    private static final List<String> NEEDED =
            List.of("casty-annotations", "casty-runtime", "casty-cluster", "jspecify", "netty-", "slf4j-api");

    @TempDir
    private Path folder;

    private static final String MODULE = """
        module app {
            requires dev.casty.cluster;

            provides dev.casty.spi.ActorTypes with
                    app.CastyActorTypes;
        }
        """;

    private static final String COUNTER = """
        package %1$s;

        import dev.casty.annotation.Actor;
        import dev.casty.annotation.On;

        @Actor
        final class Counter {
            record Add(int number) {}

            private int sum;

            @On
            int add(Add order) {
                return sum += order.number();
            }
        }
        """;

    private static final String MAIN = """
        package %1$s;

        import dev.casty.cluster.ClusterScope;
        import dev.casty.cluster.DevelopmentCluster;

        final class Main {
            public static void main(String... args) {
                int sum = 0;
                try (var cluster = DevelopmentCluster.start(2)) {
                    for (int i = 0; i < 20; i++) {
                        var spec = CounterRef.spec().scope(ClusterScope.cluster());
                        var counter = cluster.node(i %% 2).actor("counter-" + i, spec);
                        sum += counter.ask(new Counter.Add(1));
                    }
                }
                System.out.println("sum " + sum);
            }
        }
        """;

    @Test
    void theActorsThatAModuleProvidesAreFoundByItsNodes() throws Exception {
        source("src/module-info.java", MODULE);
        source("src/app/Counter.java", COUNTER.formatted("app"));
        source("src/app/Main.java", MAIN.formatted("app"));
        compile("src", "classes", modulePath());

        assertThat(run("java", List.of("--module-path", with("classes"), "--module", "app/app.Main")))
                .contains("sum 20")
                .endsWith("exit status 0");
    }

    /** Build tools patch tests into the module, whose descriptor doesn't list their actors. */
    @Test
    void theActorsOfItsTestsAreFoundToo() throws Exception {
        source("src/module-info.java", MODULE);
        source("src/app/Counter.java", COUNTER.formatted("app"));
        compile("src", "classes", modulePath());
        source("test/app/more/Counter.java", COUNTER.formatted("app.more"));
        source("test/app/more/Main.java", MAIN.formatted("app.more"));
        compile(
                "test",
                "test-classes",
                with("classes"),
                "--add-modules",
                "app",
                "--patch-module",
                "app=" + folder.resolve("test"));

        var program = List.of(
                "--module-path",
                with("classes"),
                "--patch-module",
                "app=" + folder.resolve("test-classes"),
                "--module",
                "app/app.more.Main");
        assertThat(run("java", program)).contains("sum 20").endsWith("exit status 0");
    }

    private String with(String classes) {
        return folder.resolve(classes) + File.pathSeparator + modulePath();
    }

    private void compile(String sources, String out, String modulePath, String... more) throws Exception {
        var options = new ArrayList<>(List.of("-proc:full", "-processorpath", System.getProperty("java.class.path")));
        options.addAll(List.of("-d", folder.resolve(out).toString(), "--module-path", modulePath));
        options.addAll(List.of(more));
        try (var files = Files.walk(folder.resolve(sources))) {
            files.filter(Files::isRegularFile).map(Path::toString).forEach(options::add);
        }
        assertThat(run("javac", options)).endsWith("exit status 0");
    }

    private void source(String path, String text) throws IOException {
        var file = folder.resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private static String modulePath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> NEEDED.stream().anyMatch(entry::contains))
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static String run(String tool, List<String> arguments) throws Exception {
        var command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", tool).toString()));
        command.addAll(arguments);
        var exit = Jvm.run(new ProcessBuilder(command));
        return exit.output() + "exit status " + exit.status();
    }
}
