package casty.samples.thumbnails;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.testkit.CastyTest;
import dev.casty.testkit.ClusterSimulation;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Runs the three kinds of node in virtual time. */
class ThumbnailsTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final int BURST = 6;

    @Test
    void eachUploadIsRenderedOnceAlthoughNodesCrash() {
        Seeds.forEach(
                Depth.of(1, 3, 100),
                seed -> ClusterSimulation.run(seed, 3, cluster -> {
                    try {
                        uploadThroughCrashes(cluster);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                }));
    }

    private static void uploadThroughCrashes(ClusterSimulation cluster) throws IOException {
        int worker = cluster.join(Set.of("worker"));
        int client = cluster.join(Set.of());
        var album = AlbumRef.of(cluster.node(client), "holiday");
        var progress = watch(cluster, client, album);

        int uploads = 0;
        for (int node : List.of(worker, 0, 1, 2)) {
            for (int i = 0; i < BURST; i++, uploads++) {
                album.upload(Photos.name(uploads), Photos.image(uploads));
            }
            cluster.kill(node);
            cluster.advance(Duration.ofSeconds(10));
            cluster.restart(node);
            cluster.advance(Duration.ofSeconds(10));
        }
        assertThat(cluster.await(TIMEOUT, () -> album.status().pending() == 0)).isTrue();
        cluster.advance(Duration.ofSeconds(10));

        assertThat(progress.toString().lines().filter(line -> line.startsWith("data: rendered ")))
                .map(line -> line.split(" ", -1)[2])
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(0, uploads).mapToObj(Photos::name).toList());
        for (int i = 0; i < uploads; i++) {
            Photos.assertIsThumbnailOf(i, album.thumbnail(Photos.name(i)).orElseThrow());
        }
    }

    @CastyTest
    void aRepeatedUploadWaitsForAWorkerAndIsRenderedOnce(ClusterSimulation cluster) throws IOException {
        var album = AlbumRef.of(cluster.node(0), "holiday");
        album.upload("beach.png", Photos.image(1));
        album.upload("beach.png", Photos.image(1));
        cluster.advance(Duration.ofSeconds(10));
        assertThat(album.status().pending()).isEqualTo(1);

        cluster.join(Set.of("worker"));

        assertThat(cluster.await(TIMEOUT, () -> album.status().pending() == 0)).isTrue();
        assertThat(album.status().rendered()).isEqualTo(1);
    }

    @CastyTest
    void aFileThatIsNotAnImageIsRejected(ClusterSimulation cluster) {
        cluster.join(Set.of("worker"));
        int client = cluster.join(Set.of());
        var album = AlbumRef.of(cluster.node(client), "holiday");
        var progress = watch(cluster, client, album);

        album.upload("notes.txt", new byte[] {1, 2, 3});
        cluster.advance(Duration.ofSeconds(5));

        assertThat(progress.toString().strip().split("\n\n", -1))
                .containsExactly(
                        "data: connected (0 pending)",
                        "data: uploaded notes.txt (1 pending)",
                        "data: notes.txt can't be read: its format is unknown (0 pending)");
    }

    @CastyTest
    void theCleanupRemovesThumbnailsAfterThirtyDays(ClusterSimulation cluster) throws IOException {
        cluster.join(Set.of("worker"));
        cluster.startSchedules();
        var album = AlbumRef.of(cluster.node(0), "holiday");
        album.upload("old.png", Photos.image(1));
        cluster.advance(Duration.ofSeconds(5));
        cluster.setClock(Duration.ofDays(20));
        album.upload("new.png", Photos.image(2));
        cluster.advance(Duration.ofSeconds(5));
        assertThat(album.status().rendered()).isEqualTo(2);

        cluster.setClock(Duration.ofDays(12));

        assertThat(cluster.await(TIMEOUT, () -> album.thumbnail("old.png").isEmpty()))
                .isTrue();
        assertThat(album.thumbnail("new.png")).isPresent();
    }

    private static StringWriter watch(ClusterSimulation cluster, int client, AlbumRef album) {
        var text = new StringWriter();
        cluster.node(client).actor(ProgressRef.spec(album, album.status(), new PrintWriter(text)));
        return text;
    }
}
