package dev.casty.tests.erasure;

import static dev.casty.tests.erasure.Markers.NAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.NodeAddress;
import dev.casty.depth.Slow;
import dev.casty.journal.FileJournal;
import dev.casty.tests.fixtures.TestSchema;
import dev.casty.tests.patience.PatientCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
@Slow
class StoredErasureTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @TempDir
    Path folder;

    /** Fills every part of a state, erases it, and lets the pending effects finish. */
    private static void admitAndErase(ActorSystem system, Runnable beforeErasure) {
        var patient = PatientRef.of(system, "1");
        patient.once("admission").ask(new Patient.Admit(NAME));

        PatientRef.of(system, "2").ask(new Patient.Admit("Bystander"));
        beforeErasure.run();
        patient.ask(new Patient.Erase(false));
        patient.ask(new Patient.Discharge());
        await().atMost(TIMEOUT)
                .ignoreExceptions()
                .until(() -> patient.ask(new Patient.Describe()).equals("name= fees=100 visits=1 recalls=1"));
    }

    @Test
    void noTableKeepsTheName() {
        var schema = TestSchema.create();
        try (var system = ActorSystem.builder().journal(schema.journal()).build()) {
            DonorRef.of(system, "1").ask(new Donor.Donate(NAME, 1_200));
            admitAndErase(system, () -> assertThat(Markers.in(schema)).hasSizeGreaterThanOrEqualTo(3));
            DonorRef.of(system, "1").ask(new Donor.Forget(true));

            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(Markers.in(schema)).isEmpty());
            assertThat(DonorRef.of(system, "1").history().stream()
                            .mapToLong(each -> each.event().cents())
                            .sum())
                    .isEqualTo(6_000);
        }
    }

    @Test
    void noFileKeepsTheNameAfterAScrub() throws IOException {
        try (var system = ActorSystem.builder().journal(FileJournal.at(folder)).build()) {
            admitAndErase(system, () -> {});
            assertThat(Markers.in(folder)).isNotEmpty();

            await().atMost(TIMEOUT).until(() -> erase(system));

            assertThat(Markers.in(folder)).isEmpty();
        }
        try (var system = ActorSystem.builder().journal(FileJournal.at(folder)).build()) {
            assertThat(PatientRef.of(system, "1").ask(new Patient.Describe())).startsWith("name= fees=100");
            assertThat(PatientRef.of(system, "2").ask(new Patient.Describe())).startsWith("name=Bystander");
        }
    }

    @Test
    void aReplicaThatWasDownLosesTheNameAtItsNextScrub() throws IOException {
        var addresses = IntStream.range(0, 3).mapToObj(_ -> freeAddress()).toArray(NodeAddress[]::new);
        var starting = IntStream.range(0, 3)
                .mapToObj(
                        node -> CompletableFuture.supplyAsync(() -> start(node, addresses), Thread::startVirtualThread))
                .toList();
        var nodes =
                new ArrayList<>(starting.stream().map(CompletableFuture::join).toList());
        try {
            admitAndErase(nodes.getFirst(), () -> nodes.removeLast().close());
            await().atMost(TIMEOUT).until(() -> erase(nodes.getFirst()));
            assertThat(Markers.in(folder)).isNotEmpty().allMatch(each -> each.startsWith(folder.resolve("2")));

            nodes.add(start(2, addresses));

            await().atMost(TIMEOUT)
                    .until(() -> nodes.getLast()
                            .inspector()
                            .operations()
                            .scrub()
                            .join()
                            .isComplete());
            assertThat(Markers.in(folder)).isEmpty();
            assertThat(PatientRef.of(nodes.getLast(), "2").ask(new Patient.Describe()))
                    .startsWith("name=Bystander");
        } finally {
            nodes.forEach(ClusterSystem::close);
        }
    }

    private static boolean erase(ActorSystem system) {
        return system.inspector().operations().erase("erasure.patient-1").join().isComplete();
    }

    private static NodeAddress freeAddress() {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return new NodeAddress("127.0.0.1", socket.getLocalPort());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ClusterSystem start(int node, NodeAddress[] addresses) {
        return ClusterSystem.start(PatientCluster.config()
                .port(addresses[node].port())
                .seeds(addresses)
                .founders(addresses)
                .journal(FileJournal.at(folder.resolve(String.valueOf(node))))
                .build());
    }
}
