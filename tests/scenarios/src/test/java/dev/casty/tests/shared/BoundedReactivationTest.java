package dev.casty.tests.shared;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.Mailbox;
import dev.casty.Mailbox.WhenFull;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.cluster.ClusterScope;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** More messages may arrive during an activation than the mailbox can hold. Later ones must not overtake the rest. */
class BoundedReactivationTest {
    private static final List<Integer> NUMBERS = IntStream.range(0, 60).boxed().toList();

    @Actor
    static final class Printer {
        record Print() {}

        @On
        void print(Print job) {}
    }

    /** Slower than its sender, because each message waits for another node. */
    @Actor
    @Durable
    static final class Spooler {
        record Job(int number, BoundedReactivationTest_PrinterRef printer) {}

        record GetPrinted() {}

        List<Integer> printed = new ArrayList<>();

        @On
        void job(Job job) {
            job.printer().ask(new Printer.Print());
            printed.add(job.number());
        }

        @On
        List<Integer> printed(GetPrinted query) {
            return List.copyOf(printed);
        }
    }

    @Test
    void messagesFromAnotherNodeKeepTheirOrder() {
        Seeds.forEach(
                Depth.of(1, 3, 50),
                seed -> ClusterSimulation.runWithSharedJournal(seed, 2, cluster -> {
                    cluster.advance(Duration.ofSeconds(5));
                    cluster.slowJournal(Duration.ofMillis(20));
                    cluster.delay(Duration.ofMillis(5), Duration.ofMillis(5));
                    // One of the two nodes is not the owner.
                    sendToPassivated(cluster, 0);
                    var printed = sendToPassivated(cluster, 1);

                    assertThat(printed)
                            .isEqualTo(Stream.concat(NUMBERS.stream(), NUMBERS.stream())
                                    .toList());
                }));
    }

    private static List<Integer> sendToPassivated(ClusterSimulation cluster, int node) {
        var printer = cluster.node(node).actor("printer", BoundedReactivationTest_PrinterRef.spec());
        var spec = BoundedReactivationTest_SpoolerRef.spec()
                .mailbox(Mailbox.bounded(3, WhenFull.BLOCK))
                .scope(ClusterScope.cluster().passivateAfter(Duration.ofSeconds(1)));
        var spooler = cluster.node(node).actor("spooler", spec);
        cluster.advance(Duration.ofSeconds(4));
        for (int number : NUMBERS) {
            spooler.send(new Spooler.Job(number, printer));
            cluster.advance(Duration.ofMillis(1));
        }
        return spooler.ask(new Spooler.GetPrinted());
    }
}
