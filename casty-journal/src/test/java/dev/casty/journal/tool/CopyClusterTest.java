package dev.casty.journal.tool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.Consistency;
import dev.casty.cluster.node.DefaultClusterSystem;
import dev.casty.depth.FreePorts;
import dev.casty.depth.Rotating;
import dev.casty.depth.Slow;
import dev.casty.journal.FileJournal;
import dev.casty.journal.Journal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Migrates a cluster from a directory per node to one database, and from there to a single process. */
@Rotating
@Slow
class CopyClusterTest {
    private static final String[] TAKEN = {"of-all", "of-two", "of-one", "of-cluster"};

    @TempDir
    Path directory;

    private final String url = TestServer.url();

    @AfterEach
    void open() {
        Warehouse.isClosed = false;
    }

    private static WarehouseRef warehouse(ActorSystem system, ClusterScope scope) {
        return system.actor("warehouse", WarehouseRef.spec().scope(scope));
    }

    /** Runs three nodes with actors of every scope, and leaves their deliveries pending. */
    private List<String> runNodes() throws InterruptedException {
        Warehouse.isClosed = true;
        var founders = IntStream.range(0, 3)
                .mapToObj(_ -> "127.0.0.1:" + FreePorts.reserve())
                .toList();
        var systems = new ArrayList<ClusterSystem>();
        for (int i = 0; i < 3; i++) {
            systems.add(ClusterSystem.start(
                    config().port(Integer.parseInt(founders.get(i).split(":")[1]))
                            .seeds(founders.toArray(String[]::new))
                            .founders(founders.toArray(String[]::new))
                            .journal(FileJournal.at(directory.resolve("node-" + i)))
                            .build()));
        }
        var system = systems.getFirst();
        CopyTest.await(() -> system.members().size() == 3);
        var scopes = new TreeMap<String, ClusterScope>();
        scopes.put("of-all", ClusterScope.replicas(3).consistency(Consistency.ALL));
        scopes.put("of-two", ClusterScope.replicas(3));
        scopes.put("of-one", ClusterScope.replicas(2).consistency(Consistency.ONE));
        scopes.put("of-cluster", ClusterScope.cluster());
        scopes.forEach((name, scope) -> {
            var parcel = system.actor(
                    name,
                    ParcelRef.spec(warehouse(system, ClusterScope.replicas(3))).scope(scope));
            parcel.ask(new Parcel.Put(name), Duration.ofMinutes(1));
        });
        systems.parallelStream().forEach(each -> ((DefaultClusterSystem) each).closeWithOthers());
        Warehouse.isClosed = false;
        return List.of("node-0", "node-1", "node-2");
    }

    /** Uses timeouts that even a busy machine doesn't reach. */
    static ClusterConfig.Builder config() {
        return ClusterConfig.local()
                .lease(Duration.ofSeconds(5))
                .quorumTimeout(Duration.ofSeconds(30))
                .suspicionMultiplier(50)
                .askTimeout(Duration.ofMinutes(1));
    }

    private Run run(String... arguments) {
        return Run.of(directory, arguments);
    }

    private String path(String name) {
        return directory.resolve(name).toString();
    }

    private static ClusterSystem start(Journal journal) {
        return ClusterSystem.start(config().port(0).journal(journal).build());
    }

    @Test
    void renamedTablesBelongToTheNewClusterId() {
        assertThat(run("rename-cluster", url, "casty", "shop").err()).contains("has no journal tables");
        start(TestServer.journal(url)).close();
        assertThat(run("rename-cluster", url, "billing", "shop").err()).contains("belongs to the cluster 'casty'");

        assertThat(run("rename-cluster", url, "casty", "shop").out()).contains("now belong to the cluster 'shop'");

        assertThatThrownBy(() -> start(TestServer.journal(url))).hasMessageContaining("belongs to the cluster 'shop'");
    }

    @Test
    void eachActorIsCopiedOnceAndResumesInTheDatabase() throws Exception {
        var nodes = runNodes().stream().map(this::path).toList();
        assertThat(run("copy", nodes.getFirst(), url).err())
                .contains("nothing was copied: ", "may lack the last changes", "Specify the journals of all nodes");

        var copied = run("copy", nodes.get(0), nodes.get(1), nodes.get(2), url);
        assertThat(copied.err()).isEmpty();
        assertThat(copied.out()).startsWith("copied 5 actors with 4 reminders and 4 pending deliveries, ");
        assertThat(run("list", url).out()).contains("shared:/of-all", "shared:/of-cluster", "shared:/warehouse");

        try (var system = start(TestServer.journal(url))) {
            // The parcels are not spawned. They are reactivated from their stored specs for their pending deliveries.
            CopyTest.awaitTaken(warehouse(system, ClusterScope.cluster()), TAKEN);
            for (var name : TAKEN) {
                ParcelRef parcel = system.actor(
                        name,
                        ParcelRef.spec(warehouse(system, ClusterScope.cluster()))
                                .scope(ClusterScope.replicas(3)));
                assertThat(parcel.ask(new Parcel.Look())).containsExactly(name);
            }
        }

        assertThat(run("copy", url, path("alone"), "--alone").out()).startsWith("copied 5 actors with 4 reminders");
        try (var system = ActorSystem.builder()
                .askTimeout(Duration.ofMinutes(1))
                .journal(FileJournal.at(directory.resolve("alone")))
                .build()) {
            var warehouse = system.actor("warehouse", WarehouseRef.spec());
            CopyTest.awaitTaken(warehouse, TAKEN);
            var parcel = system.actor("of-two", ParcelRef.spec(warehouse));
            assertThat(parcel.ask(new Parcel.Look())).containsExactly("of-two");
        }

        assertThat(run("copy", url, path("node")).out()).startsWith("copied 5 actors with 4 reminders");
        try (var system = start(FileJournal.at(directory.resolve("node")))) {
            var warehouse = warehouse(system, ClusterScope.cluster());
            CopyTest.awaitTaken(warehouse, TAKEN);
            ParcelRef parcel = system.actor("of-all", ParcelRef.spec(warehouse).scope(ClusterScope.cluster()));
            parcel.ask(new Parcel.Put("more"));
            assertThat(parcel.ask(new Parcel.Look())).containsExactly("of-all", "more");
            CopyTest.awaitTaken(warehouse, "of-all", "of-two", "of-one", "of-cluster", "more");
        }
    }

    @Test
    void twoActorsThatWouldGetTheSamePathAreReported() {
        try (var system = ActorSystem.builder()
                .askTimeout(Duration.ofMinutes(1))
                .journal(FileJournal.at(directory.resolve("old")))
                .build()) {
            system.actor("north", WarehouseRef.spec()).ask(new Warehouse.Take("cup"));
        }
        run("copy", path("old"), url, "--cluster");
        run("export", path("old"), "/north", path("north.txt"));
        run("import", url, path("north.txt"));

        assertThat(run("copy", url, TestServer.url(), "--cluster", "--dry-run").err())
                .contains("/north and shared:/north would both become shared:/north");
        assertThat(run("copy", url, path("alone"), "--alone", "--yes").err())
                .contains("nothing was copied", "would both become /north");

        run("delete", url, "/north", "--yes", "--purge");
        assertThat(run("copy", url, path("alone"), "--alone").out()).startsWith("copied 1 actor");
    }

    @Test
    void aStandaloneSystemCanBeCopiedIntoACluster() throws Exception {
        Warehouse.isClosed = true;
        try (var system = ActorSystem.builder()
                .askTimeout(Duration.ofMinutes(1))
                .journal(FileJournal.at(directory.resolve("old")))
                .build()) {
            var warehouse = system.actor("warehouse", WarehouseRef.spec());
            system.actor("parcel", ParcelRef.spec(warehouse)).ask(new Parcel.Put("cup"));
        }
        Warehouse.isClosed = false;
        assertThat(run("copy", path("old"), url, "--cluster").out()).startsWith("copied 1 actor with 1 reminder");
        try (var system = start(TestServer.journal(url))) {
            CopyTest.awaitTaken(warehouse(system, ClusterScope.cluster()), "cup");
        }
    }
}
