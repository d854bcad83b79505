package dev.casty.tests.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Jvm;
import dev.casty.depth.Rotating;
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

/** Runs Casty on the oldest Netty that it supports. The build copies its jars to {@code target}. */
@Rotating
@Slow
class NettyVersionsTest {
    private static final Path OLDEST = Path.of("target", "netty-oldest");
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
        var result = onOldestNetty(Shop.MAIN).run("replicas");

        assertThat(result.output()).contains(Shop.DONE);
        assertThat(result.status()).as(result.output()).isZero();
    }

    @Test
    void nodesJoinOverTlsOnTheOldestNetty() throws Exception {
        var certificates = onOldestNetty(CERTIFICATES);
        var files = folder.resolve("certificates").toString();
        certificates.run("ca", "--folder", files);
        certificates.run("node", "--folder", files, "--name", "node", "--host", "127.0.0.1");

        assertThat(onOldestNetty(Shop.MAIN).run("tls", files).output()).contains("2 members");
    }

    /** Casty is compiled against a newer Netty, and a running cluster reaches only some of its calls. */
    @Test
    void theOldestNettyHasEverythingThatCastyRefersTo() throws Exception {
        var references = NettyReference.allIn(Modules.folders());
        var urls = new ArrayList<URL>();
        for (var jar : jars().toList()) {
            urls.add(jar.toUri().toURL());
        }

        try (var netty = new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            assertThat(references)
                    .hasSizeGreaterThan(100)
                    .filteredOn(each -> !each.existsIn(netty))
                    .isEmpty();
        }
    }

    private static Jvm onOldestNetty(String mainClass) {
        var others = Modules.libraries()
                .filter(each -> !each.getFileName().toString().startsWith("netty-"));
        return Jvm.of(
                Stream.of(Stream.of(shop), jars(), others).flatMap(each -> each).toList(), mainClass, "-Xmx256m");
    }

    private static Stream<Path> jars() {
        return Modules.files(OLDEST).map(OLDEST::resolve);
    }
}
