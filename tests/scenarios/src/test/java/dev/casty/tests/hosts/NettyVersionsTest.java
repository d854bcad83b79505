package dev.casty.tests.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs Casty on versions of Netty other than its own. The build copies their jars to {@code target}. */
@Slow
class NettyVersionsTest {
    private static final Path OLDEST = Path.of("target", "netty-oldest");
    private static final Path UNSUPPORTED = Path.of("target", "netty-unsupported");
    private static final String CERTIFICATES = "dev.casty.cluster.certificates.Main";

    @TempDir
    private static Path folder;

    private static Path shop;

    @BeforeAll
    static void compile() throws IOException {
        shop = Shop.compile(folder);
    }

    @Test
    void aClusterRunsOnTheOldestNetty() throws Exception {
        var result = jvmWith(OLDEST).run(Shop.MAIN, "replicas");

        assertThat(result.output()).contains(Shop.DONE);
        assertThat(result.status()).as(result.output()).isZero();
    }

    @Test
    void nodesJoinOverTlsOnTheOldestNetty() throws Exception {
        var jvm = jvmWith(OLDEST);
        var files = folder.resolve("certificates").toString();
        jvm.run(CERTIFICATES, "ca", "--folder", files);
        jvm.run(CERTIFICATES, "node", "--folder", files, "--name", "node", "--host", "127.0.0.1");

        assertThat(jvm.run(Shop.MAIN, "tls", files).output()).contains("2 members");
    }

    /** Casty is compiled against a newer Netty, and a running cluster reaches only some of its calls. */
    @Test
    void theOldestNettyHasEverythingThatCastyRefersTo() throws Exception {
        var references = NettyReference.allIn(Modules.folders());
        var urls = new ArrayList<URL>();
        for (var jar : jars(OLDEST).toList()) {
            urls.add(jar.toUri().toURL());
        }

        try (var netty = new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            assertThat(references)
                    .hasSizeGreaterThan(100)
                    .filteredOn(each -> !each.existsIn(netty))
                    .isEmpty();
        }
    }

    @Test
    void anOlderNettyFailsAtStartupWithItsVersionAndTheFix() throws Exception {
        var result = jvmWith(UNSUPPORTED).run(Shop.MAIN, "replicas");

        assertThat(result.status()).isNotZero();
        assertThat(result.output())
                .contains("needs Netty 4.1.112 or newer", "netty-handler 4.1.50.Final", "io.netty:netty-bom");
    }

    private static Jvm jvmWith(Path netty) {
        var others =
                Jvm.libraries().filter(each -> !each.getFileName().toString().startsWith("netty-"));
        return new Jvm(
                folder,
                Stream.of(Stream.of(shop), jars(netty), others)
                        .flatMap(each -> each)
                        .toList());
    }

    private static Stream<Path> jars(Path netty) {
        return Modules.files(netty).map(netty::resolve);
    }
}
