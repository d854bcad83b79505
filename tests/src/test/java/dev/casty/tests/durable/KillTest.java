package dev.casty.tests.durable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.depth.Depth;
import dev.casty.depth.Jvm;
import dev.casty.depth.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills successive processes that share one journal at random moments. */
class KillTest {
    private static final int KILLS = Depth.of(1, 4, 200);
    private static final long SEED = Seeds.first();

    @TempDir
    Path directory;

    private final int[] acknowledged = new int[Tallies.ACTORS];
    private final int[][] handed = new int[Tallies.PURSES][Tallies.PURSES];
    private final int[][] given = new int[Tallies.PURSES][Tallies.PURSES];

    @Test
    void noAcknowledgedChangeIsLostDuplicatedOrPartiallyApplied() throws Exception {
        var random = new SplittableRandom(SEED);
        int total = 0;
        for (int kill = 0; kill < KILLS; kill++) {
            total += runAndKill(random.nextInt(1, 1_000), random.nextInt(0, 5_000_000));
            check("kill " + kill + ", seed " + SEED);
        }
        assertThat(total).isPositive();
        System.out.println(KILLS + " kills, " + total + " acknowledged changes, seed " + SEED);
    }

    /** Kills the process shortly after it has printed about {@code lines} lines, and returns the actual number. */
    private int runAndKill(int lines, int nanos) throws IOException, InterruptedException {
        var output = directory.resolve("acknowledged.txt");
        var process = Jvm.of(Tallies.class, "-Xmx256m")
                .command(directory.resolve("journal").toString())
                .redirectOutput(output.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try {
            await().atMost(Duration.ofMinutes(5)) // a JVM starts slowly on a busy machine
                    .pollInterval(Duration.ofMillis(2))
                    .until(() -> !process.isAlive() || Files.size(output) > lines * 5L);
            LockSupport.parkNanos(nanos);
        } finally {
            process.destroyForcibly().waitFor();
        }
        // The last line may be truncated.
        var text = Files.readString(output);
        var whole = text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
        whole.forEach(this::note);
        return whole.size();
    }

    private void note(String line) {
        var parts = Stream.of(line.split(" ")).mapToInt(Integer::parseInt).toArray();
        if (parts.length == 2) {
            acknowledged[parts[0]] = parts[1];
        } else {
            handed[parts[0]][parts[1]] = parts[2];
        }
    }

    private void check(String when) {
        try (var system = Tallies.open(directory.resolve("journal"))) {
            for (int actor = 0; actor < Tallies.ACTORS; actor++) {
                checkTally(Tallies.tally(system, actor).ask(new Tally.State()), actor, when + ", actor " + actor);
            }
            var purses = IntStream.range(0, Tallies.PURSES)
                    .mapToObj(each -> Tallies.purse(system, each).ask(new Purse.Look()))
                    .toList();
            for (int from = 0; from < Tallies.PURSES; from++) {
                checkPurse(purses.get(from), when + ", purse " + from);
                for (int to : Tallies.receivers(from)) {
                    checkHanded(purses, from, to, when + ", from " + from + " to " + to);
                }
            }
        }
    }

    private void checkTally(Tally.All all, int actor, String when) {
        int count = all.count();
        assertThat(count).as(when).isBetween(acknowledged[actor], acknowledged[actor] + 1);
        assertThat(all.numbers())
                .as(when)
                .containsExactlyElementsOf(IntStream.rangeClosed(Math.max(1, count - 99), count)
                        .boxed()
                        .toList());
        assertThat(all.copies().equals(Tally.copies(count, count == 0 ? 0 : Tallies.copies(actor))))
                .as(when)
                .isTrue();
        acknowledged[actor] = count;
    }

    /** Checks that the purse's fields are consistent with each other. */
    private static void checkPurse(Purse.Contents purse, String when) {
        int given = purse.given().values().stream().mapToInt(each -> each).sum();
        assertThat(purse.coinsLessGifts()).as(when).isEqualTo(-given);
        if (!purse.lines().isEmpty()) {
            var last = purse.lines().getLast().substring(1).split(" ");
            var changed = purse.lines().getLast().startsWith("-") ? purse.given() : purse.received();
            assertThat(changed).as(when).containsEntry(last[0], Integer.parseInt(last[1]));
        }
    }

    /** Checks that both sides have every acknowledged transfer, and that the receiver is never ahead of the sender. */
    private void checkHanded(List<Purse.Contents> purses, int from, int to, String when) {
        int given = purses.get(from).given().getOrDefault("purse-" + to, 0);
        int received = purses.get(to).received().getOrDefault("purse-" + from, 0);
        assertThat(received).as(when).isBetween(handed[from][to], given);
        assertThat(given)
                .as(when)
                .isBetween(this.given[from][to], Math.max(this.given[from][to], handed[from][to]) + 1);
        handed[from][to] = received;
        this.given[from][to] = given;
    }
}
