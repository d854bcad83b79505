package dev.casty.tests.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.FreePorts;
import dev.casty.depth.Jvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Runs each node in a JVM of its own, which exits if it runs out of memory. */
@EnabledIfSystemProperty(named = "casty.depth", matches = "release", disabledReason = "it needs the whole machine")
class LargeStateProcessesTest {
    private static final int MEGABYTE = 1_000_000;
    private static final String NUMBER = "-?\\d+";

    private final List<Integer> ports =
            Stream.generate(FreePorts::reserve).limit(4).toList();
    private final Map<Integer, Process> nodes = new TreeMap<>();

    @TempDir
    Path folder;

    @AfterEach
    void killNodes() {
        nodes.values().forEach(each -> each.destroyForcibly().onExit().join());
    }

    @Test
    @Timeout(600)
    void fiftyMegabytesGrowShrinkMoveAndFailOverWhileSmallActorsAnswer() throws Exception {
        for (int node = 0; node < 3; node++) {
            start(node);
        }
        for (int node = 0; node < 3; node++) {
            awaitNumber(node, "digest");
        }
        reportSmallActors("start");

        var digest = resize(10, 20, 30, 40, 50, 1, 50, 25, 50, 0, 50);
        assertThat(reportSmallActors("growing and shrinking")).allMatch(each -> each.matches("0 failed, [1-9].*"));

        start(3);
        assertThat(awaitNumber(3, "digest")).isEqualTo(digest);
        int leaving = owner();
        nodes.get(leaving).outputWriter().close();
        assertThat(nodes.get(leaving).waitFor()).isZero();
        nodes.remove(leaving);
        assertThat(awaitNumber(anyNode(), "digest")).isEqualTo(digest);
        digest = resize(20, 50);
        assertThat(reportSmallActors("move")).noneMatch(each -> each.contains(" 0 answered"));

        int killed = owner();
        nodes.remove(killed).destroyForcibly().waitFor();
        assertThat(awaitNumber(anyNode(), "digest")).isEqualTo(digest);
        digest = resize(1, 50);
        assertThat(reportSmallActors("failover")).noneMatch(each -> each.contains(" 0 answered"));

        start(killed);
        assertThat(awaitNumber(killed, "digest")).isEqualTo(digest);
        resize(49, 50);
        assertThat(nodes.values()).allMatch(Process::isAlive);
    }

    private void start(int node) throws IOException {
        var arguments = Stream.concat(
                Stream.of(
                        folder.resolve("journal-" + node).toString(),
                        ports.get(node).toString()),
                ports.stream().limit(3).map(port -> "127.0.0.1:" + port));
        nodes.put(
                node,
                Jvm.of(ArchiveProcess.class, "-Xmx512m")
                        .command(arguments.toArray(String[]::new))
                        .redirectErrorStream(true)
                        .redirectOutput(output(node).toFile())
                        .start());
    }

    private Path output(int node) {
        return folder.resolve("output-" + node);
    }

    private int anyNode() {
        return nodes.keySet().iterator().next();
    }

    private int owner() throws Exception {
        long pid = Long.parseLong(awaitNumber(anyNode(), "where"));
        return nodes.keySet().stream()
                .filter(node -> nodes.get(node).pid() == pid)
                .findFirst()
                .orElseThrow();
    }

    /** Makes one commit for each size, and returns the last digest. */
    private String resize(int... megabytes) throws Exception {
        var digest = "";
        for (int each : megabytes) {
            digest = execute(anyNode(), Integer.toString(each * MEGABYTE));
            assertThat(digest).as("resizing to %s MB", each).matches(NUMBER);
        }
        return digest;
    }

    private List<String> reportSmallActors(String phase) throws Exception {
        var reports = new ArrayList<String>();
        for (int node : nodes.keySet()) {
            reports.add(execute(node, "small"));
        }
        System.out.println("Small actors during " + phase + ": " + String.join("; ", reports));
        return reports;
    }

    /** Repeats a query until the actor has an owner. */
    private String awaitNumber(int node, String query) throws Exception {
        var result = execute(node, query);
        while (!result.matches(NUMBER)) {
            result = execute(node, query);
        }
        return result;
    }

    private String execute(int node, String command) throws Exception {
        int before = results(node).size();
        nodes.get(node).outputWriter().append(command).append('\n').flush();
        while (results(node).size() == before) {
            for (var each : nodes.entrySet()) {
                assertThat(each.getValue().isAlive())
                        .as("%s", Files.readString(output(each.getKey())))
                        .isTrue();
            }
            Thread.sleep(100);
        }
        return results(node).getLast();
    }

    private List<String> results(int node) throws IOException {
        return Files.readAllLines(output(node)).stream()
                .filter(each -> each.startsWith(ArchiveProcess.RESULT))
                .map(each -> each.substring(ArchiveProcess.RESULT.length()))
                .toList();
    }
}
