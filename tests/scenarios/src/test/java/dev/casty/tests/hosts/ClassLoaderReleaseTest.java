package dev.casty.tests.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Jvm;
import dev.casty.depth.Rotating;
import dev.casty.depth.Slow;
import dev.casty.tests.fixtures.Compiled;
import dev.casty.tests.fixtures.TestSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs an application as a development server does: in a class loader of its own, with Casty in the parent. */
@Rotating
@Slow
class ClassLoaderReleaseTest {
    /**
     * The application runs on a thread that outlives it, so that a value left in a thread-local variable counts. Only the
     * second run is checked, because Netty keeps a stack trace of its first use, and the JDK's timer thread inherits the
     * context class loader of its first user.
     */
    private static final String SERVER = """
        import java.lang.ref.WeakReference;
        import java.net.*;
        import java.nio.file.Path;
        import java.time.Duration;
        import java.util.Arrays;
        import org.awaitility.Awaitility;

        public final class Server {
            public static void main(String[] args) throws Exception {
                var classes = Path.of(args[0]).toUri().toURL();
                var own = Arrays.copyOfRange(args, 1, args.length);
                run(classes, own);
                var loader = run(classes, own);
                Awaitility.await("the release of the class loader").atMost(Duration.ofMinutes(1)).until(() -> {
                    System.gc();
                    return loader.refersTo(null);
                });
            }

            private static WeakReference<ClassLoader> run(URL classes, String[] args) throws Exception {
                try (var loader = new URLClassLoader(new URL[] {classes})) {
                    Thread.currentThread().setContextClassLoader(loader);
                    loader.loadClass("shop.Main").getMethod("main", String[].class).invoke(null, (Object) args);
                    return new WeakReference<>(loader);
                } finally {
                    Thread.currentThread().setContextClassLoader(Server.class.getClassLoader());
                }
            }
        }
        """;

    @TempDir
    private static Path folder;

    private static Path shop;
    private static Jvm server;

    @BeforeAll
    static void compile() throws IOException {
        shop = Shop.compile(folder);
        var classes = Files.createDirectory(folder.resolve("server"));
        Compiled.of(classes, Map.of("Server.java", SERVER), "-proc:none").requireSuccess();
        server = Jvm.of(
                Stream.concat(Stream.of(classes), Modules.libraries()).toList(),
                "Server",
                "-Xmx256m",
                "-XX:SoftRefLRUPolicyMSPerMB=0");
    }

    @Test
    void aClosedSystemReleasesTheApplication() throws Exception {
        expectRelease("file", folder.resolve("journal").toString());
    }

    @Test
    void aClosedClusterWithReplicasReleasesTheApplication() throws Exception {
        expectRelease("replicas");
    }

    @Test
    void aClosedClusterOnPostgresReleasesTheApplication() throws Exception {
        var schema = TestSchema.create();

        expectRelease("postgres", schema.url(), schema.name());
    }

    private static void expectRelease(String... arguments) throws Exception {
        var result = server.run(
                Stream.concat(Stream.of(shop.toString()), Stream.of(arguments)).toArray(String[]::new));

        assertThat(result.output()).contains(Shop.DONE);
        assertThat(result.status()).as(result.output()).isZero();
    }
}
