package dev.casty.journal.tool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.Retry;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.Consistency;
import dev.casty.cluster.node.DefaultClusterSystem;
import dev.casty.cluster.replicated.eventual.VersionStore;
import dev.casty.cluster.replicated.quorum.OfflineReplica;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.depth.FreePorts;
import dev.casty.depth.Slow;
import dev.casty.journal.Entry;
import dev.casty.journal.FileJournal;
import dev.casty.runtime.storage.journal.CallbackReceipt;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Changes replicated actors offline, in copies of the journals that a real cluster has left behind. */
@Slow
class ReplicaEditsTest {
    private static final List<Consistency> LEVELS = List.of(Consistency.ONE, Consistency.QUORUM);
    private static final int NODES = 3;
    private static final String[] FOUNDERS = IntStream.range(0, NODES)
            .mapToObj(_ -> "127.0.0.1:" + FreePorts.reserve())
            .toArray(String[]::new);
    private static final Pattern ID = Pattern.compile(" ([0-9a-f]+-\\d+): ");

    private static volatile boolean isBroken;

    @TempDir
    static Path original;

    @TempDir
    Path directory;

    /** Delivers to itself, so that one state has both the dead letters and their outcome. */
    @Actor
    @Durable
    static final class Diary {
        record Write(String text) {}

        record Store(String text) {}

        record Read() {}

        List<String> texts = new ArrayList<>();

        @On
        void write(Write order, ReplicaEditsTest_DiaryContext ctx) {
            ctx.deliverTo(ctx.self()).send(new Store(order.text()));
        }

        @On
        @Retry(maxAttempts = 1)
        void store(Store order) {
            if (isBroken) {
                throw new IllegalStateException("out of ink");
            }
            texts.add(order.text());
        }

        @On
        List<String> read(Read query) {
            return List.copyOf(texts);
        }
    }

    static List<Consistency> levels() {
        return LEVELS;
    }

    @BeforeAll
    static void leaveTwoDeadLettersInEachReplica() {
        isBroken = true;
        runCluster(
                original,
                system -> LEVELS.forEach(level -> {
                    diary(system, level).ask(new Diary.Write("first"));
                    diary(system, level).ask(new Diary.Write("second"));
                    eventually(() -> IntStream.range(0, NODES)
                            .allMatch(node -> letters(original, node, level).size() == 2));
                }));
        isBroken = false;
    }

    /** Also makes the replicas equal, because the shutdown may have interrupted the replication of bookkeeping. */
    @BeforeEach
    void copyJournals() throws IOException {
        try (var files = Files.walk(original)) {
            for (var each : files.skip(1).toList()) {
                Files.copy(each, directory.resolve(original.relativize(each)));
            }
        }
        for (var level : LEVELS) {
            var entries = read(0, level);
            for (int node = 1; node < NODES; node++) {
                try (var open = journal(directory, node).open()) {
                    long sequence = open.read(key(level)).sequence();
                    for (var each : entries) {
                        var kind = each == entries.getFirst() ? Entry.Kind.SNAPSHOT : each.kind();
                        open.append(key(level), ++sequence, kind, each.payload(), CallbackReceipt.IGNORED);
                    }
                }
            }
        }
    }

    @ParameterizedTest
    @MethodSource("levels")
    void editingOneReplicaWarnsUnlessNothingOfTheStateIsKept(Consistency level) {
        var letters = letters(directory, 0, level);

        assertThat(List.of(
                        run("resend node-0", path(level), letters.getFirst()),
                        run("drop node-0 --yes", path(level), letters.getLast()),
                        run("delete node-0 --yes", path(level))))
                .allSatisfy(each -> {
                    assertThat(each.status()).isZero();
                    assertThat(each.out()).contains("Warning", "changing a stale replica", "add --all-nodes");
                });
        assertThat(letters(directory, 0, level)).isEmpty();
        var purge = run("delete node-0 --yes --purge", path(level));
        assertThat(purge.status()).isZero();
        assertThat(purge.out()).doesNotContain("Warning");
    }

    @ParameterizedTest
    @MethodSource("levels")
    void severalJournalsMustBeThoseOfAllNodes(Consistency level) {
        assertEachEditIsRefused(level, "node-0 node-1", "add --all-nodes");
        assertEachEditIsRefused(level, "node-0 node-0 --all-nodes", "is named twice");
    }

    @ParameterizedTest
    @MethodSource("levels")
    void aStaleReplicaIsReplacedButNeverEdited(Consistency level) {
        var letters = letters(directory, 0, level);
        run("resend node-1 node-2 --all-nodes", path(level), letters.getFirst());

        assertEachEditIsRefused(level, "node-0 node-1 node-2 --all-nodes", "node-1 has a newer replica");
        assertThat(run("drop node-1 node-0 node-2 --all-nodes --yes", path(level), letters.getLast())
                        .status())
                .isZero();

        assertThat(letters(directory, 0, level)).isEmpty();
        assertThat(read(0, level))
                .usingRecursiveComparison()
                .isEqualTo(read(1, level))
                .isEqualTo(read(2, level));
    }

    @Test
    void divergedVersionsAreNotEdited() {
        var letters = letters(directory, 0, Consistency.ONE);
        run("resend node-0 --all-nodes", path(Consistency.ONE), letters.getFirst());
        run("resend node-1 --all-nodes", path(Consistency.ONE), letters.getLast());

        assertEachEditIsRefused(Consistency.ONE, "node-0 node-1 node-2 --all-nodes", "have diverged");
    }

    @Test
    void nothingIsWrittenWhileOneNodeIsRunning() {
        var running = journal(directory, 2).open();
        try (running) {
            assertEachEditIsRefused(Consistency.ONE, "node-0 node-1 node-2 --all-nodes", "is locked by");
        }
    }

    @Test
    @EnabledIfSystemProperty(named = "casty.depth", matches = "release|\\d+")
    void theRestartedClusterHandlesTheResentMessageOnce() {
        for (var level : LEVELS) {
            var letters = letters(directory, 0, level);
            run("drop node-1 node-2 --all-nodes --yes", path(level), letters.getLast());
            run("resend node-2 node-1 node-0 --all-nodes", path(level), letters.getFirst());
        }

        runCluster(
                directory,
                system -> LEVELS.forEach(level -> {
                    var diary = diary(system, level);
                    diary.ask(new Diary.Write("third"));
                    eventually(() -> diary.ask(new Diary.Read()).contains("third"));
                    assertThat(diary.ask(new Diary.Read())).containsExactly("first", "third");
                }));
    }

    private void assertEachEditIsRefused(Consistency level, String journals, String reason) {
        var before = read(0, level);
        var letter = letters(directory, 0, level).getFirst();
        assertThat(run("resend " + journals, path(level), letter).err()).contains(reason);
        assertThat(run("drop --yes " + journals, path(level), letter).err()).contains(reason);
        assertThat(run("delete --yes " + journals, path(level)).err()).contains(reason);
        assertThat(read(0, level)).usingRecursiveComparison().isEqualTo(before);
    }

    private Run run(String line, String... operands) {
        var words = Stream.of(line.split(" "))
                .map(each -> each.startsWith("node-") ? directory.resolve(each).toString() : each);
        return Run.of(directory, Stream.concat(words, Stream.of(operands)).toArray(String[]::new));
    }

    private List<Entry> read(int node, Consistency level) {
        try (var open = journal(directory, node).open()) {
            return open.read(key(level)).entries();
        }
    }

    private static List<String> letters(Path root, int node, Consistency level) {
        return Run.of(root, "dead-letters", root.resolve("node-" + node).toString())
                .out()
                .lines()
                .filter(each -> each.startsWith(path(level)))
                .flatMap(each -> ID.matcher(each).results())
                .map(each -> each.group(1))
                .toList();
    }

    private static String path(Consistency level) {
        return new ShardedName(level, NODES, "diary-" + level).key();
    }

    private static String key(Consistency level) {
        return (level == Consistency.ONE ? VersionStore.PREFIX : OfflineReplica.PREFIX) + path(level);
    }

    private static ReplicaEditsTest_DiaryRef diary(ClusterSystem system, Consistency level) {
        return system.actor(
                "diary-" + level,
                ReplicaEditsTest_DiaryRef.spec()
                        .scope(ClusterScope.replicas(NODES).consistency(level)));
    }

    private static FileJournal journal(Path root, int node) {
        return FileJournal.at(root.resolve("node-" + node)).segmentBytes(1 << 16);
    }

    private static void runCluster(Path root, Consumer<ClusterSystem> test) {
        var nodes = IntStream.range(0, NODES)
                .mapToObj(node -> ClusterSystem.start(CopyClusterTest.config()
                        .port(Integer.parseInt(FOUNDERS[node].split(":")[1]))
                        .seeds(FOUNDERS)
                        .founders(FOUNDERS)
                        .journal(journal(root, node))
                        .build()))
                .toList();
        try {
            eventually(() -> nodes.stream()
                    .allMatch(each ->
                            each.members().size() == NODES && each.health().ready()));
            test.accept(nodes.getFirst());
        } finally {
            nodes.parallelStream().forEach(each -> ((DefaultClusterSystem) each).closeWithOthers());
        }
    }

    private static void eventually(Callable<Boolean> condition) {
        await().atMost(Duration.ofMinutes(2)).until(condition);
    }
}
