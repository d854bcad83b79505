package casty.samples.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.journal.FileJournal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the HTTP endpoints of a single shop node that runs locally. */
class PagesTest {
    @TempDir
    Path folder;

    private ClusterSystem system;
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        system = ClusterSystem.start(
                ClusterConfig.local().port(0).journal(FileJournal.at(folder)).build());
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        Pages.open(server, system);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
        system.close();
    }

    private String get(String path) {
        return new Web().get("127.0.0.1:" + server.getAddress().getPort(), path).orElse("none");
    }

    @Test
    void aDuplicateOrderIsProcessedOnce() {
        assertThat(get("/order?ada/1")).isEqualTo("1");
        assertThat(get("/order?ada/1")).isEqualTo("1");
        assertThat(get("/order?ada/2")).isEqualTo("2");
    }

    @Test
    void aPodThatHasLeftIsNotReady() {
        assertThat(get("/ready")).isEqualTo("[]");

        system.close();

        assertThat(get("/ready")).isEqualTo("none");
    }
}
