package dev.casty.tests.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.depth.FreePorts;
import dev.casty.depth.Jvm;
import dev.casty.depth.Rotating;
import dev.casty.depth.Slow;
import dev.casty.journal.tool.Main;
import dev.casty.runtime.storage.backup.StoredBackup;
import dev.casty.tests.fixtures.Scratch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Backs up three nodes in JVMs of their own while they transfer money, kills them, deletes their disks, and restores them
 * with the command-line tool at other ports.
 */
@Rotating
@Slow
class BackupProcessesTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final int NODES = 3;

    private final List<Node> nodes = new ArrayList<>();

    @TempDir
    private Path folder;

    private record Node(Process process, Path output) {
        String execute(String command) throws IOException {
            int before = results().size();
            process.outputWriter().append(command).append('\n').flush();
            await().atMost(TIMEOUT).until(() -> results().size() > before || !process.isAlive());
            assertThat(results()).as("%s", Files.readString(output)).hasSize(before + 1);
            return results().getLast();
        }

        private List<String> results() throws IOException {
            var text = Files.readString(output);
            return text.substring(0, text.lastIndexOf('\n') + 1)
                    .lines()
                    .filter(each -> each.startsWith(BankProcess.RESULT))
                    .map(each -> each.substring(BankProcess.RESULT.length()))
                    .toList();
        }
    }

    @AfterEach
    void killNodes() {
        nodes.forEach(each -> each.process().destroyForcibly().onExit().join());
        nodes.clear();
    }

    @Test
    void theRestoredClusterHasEveryAcknowledgedTransferExactlyOnce() throws Exception {
        var disks = start("old");
        var required = new ArrayList<String>();
        for (int node = 0; node < NODES; node++) {
            nodes.get(node).execute("transfer " + node * 1_000_000_000L);
        }
        for (var node : nodes) {
            await().atMost(TIMEOUT).until(() -> node.execute("acknowledged").split(",", -1).length >= 30);
            required.add(node.execute("acknowledged"));
        }

        var backup = nodes.get(1).execute("backup " + folder);
        assertThat(backup).startsWith(folder.toString());
        killNodes();
        disks.forEach(Scratch::delete);
        // On a busy machine, a node may have been too slow to pause, and then starts with an empty disk.
        int journals =
                StoredBackup.verify(Path.of(backup)).manifest().journals().size();
        var restore = Stream.concat(
                Stream.of("restore", backup),
                disks("new").stream().limit(journals).map(Path::toString));
        assertThat(Jvm.of(Main.class).run(restore.toArray(String[]::new)).requireSuccess())
                .contains("replicated states: " + Bank.ACCOUNTS);
        start("new");

        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(nodes.getLast().execute("audit " + String.join(",", required)))
                        .isEqualTo("settled"));
    }

    private List<Path> disks(String cluster) {
        return IntStream.range(0, NODES)
                .mapToObj(node -> folder.resolve(cluster + "-" + node))
                .toList();
    }

    /** Starts a cluster on new ports, and returns its disks. */
    private List<Path> start(String cluster) throws IOException {
        var ports = Stream.generate(FreePorts::reserve).limit(NODES).toList();
        for (var disk : disks(cluster)) {
            var output = Path.of(disk + ".log");
            var arguments = Stream.concat(
                    Stream.of(disk.toString(), ports.get(nodes.size()).toString()),
                    ports.stream().map(port -> "127.0.0.1:" + port));
            var process = Jvm.of(BankProcess.class, "-Xmx128m")
                    .command(arguments.toArray(String[]::new))
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            nodes.add(new Node(process, output));
        }
        return disks(cluster);
    }
}
