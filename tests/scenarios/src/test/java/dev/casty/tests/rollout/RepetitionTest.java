package dev.casty.tests.rollout;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Release;
import dev.casty.tests.readmodels.Application;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a request which is repeated through a release with another version of its class is no conflict. */
@Slow
class RepetitionTest {
    private static final int KEYS = 18;

    private static final String CLASSES = """
        record Pay(long cents%s) {}
        @Saga @Keyed("payment") abstract class Payment {
            Payment(String id) {}
            @Start void start(Pay pay) {}
            @Step void book() {}
        }
        @Actor @Durable @Keyed("wallet") final class Wallet {
            long cents;
            Wallet(String id) {}
            @On long pay(Pay pay) { return cents += pay.cents(); }
        }
        """;

    private static final String COMMANDS = """
        case "start" -> PaymentRef.of(system, words[1]).ask(%1$s).reason();
        case "transaction" -> {
            var wallet = WalletRef.of(system, words[1]);
            yield system.transaction(wallet).once("id").call(tx -> wallet.within(tx).ask(%1$s));
        }
        case "once" -> WalletRef.of(system, words[1]).once("id").ask(%1$s);
        case "once-async" -> WalletRef.of(system, words[1]).once("id").askAsync(%1$s);
        """;

    private static Application previous;
    private static Application next;

    @BeforeAll
    static void compile(@TempDir Path folder) throws IOException {
        previous = Application.compile(folder, CLASSES.formatted(""), COMMANDS.formatted("new Pay(5)"));
        next = Application.compile(
                folder, CLASSES.formatted(", String currency"), COMMANDS.formatted("new Pay(5, \"EUR\")"));
    }

    /** Node 0 runs the previous release, and the others the next one. */
    private static void inRollout(long seed, Consumer<ClusterSimulation> test) {
        next.as(() -> {
            ClusterSimulation.runWithSharedJournal(seed, 3, sim -> {
                previous.as(() -> {
                    sim.deploy(0, Release.current());
                    return true;
                });
                sim.advance(ofMinutes(1));
                test.accept(sim);
            });
            return true;
        });
    }

    @ParameterizedTest
    @CsvSource({"start, ''", "transaction, 5"})
    void aRepetitionThroughTheNextReleaseGetsTheFirstResult(String command, String result) {
        inRollout(1, sim -> {
            for (int key = 0; key < KEYS; key++) {
                assertThat(previous.run(sim.node(0), command + " " + key)).isEqualTo(result);
                assertThat(next.run(sim.node(1), command + " " + key)).isEqualTo(result);
            }
        });
    }

    @Test
    void aRequestThatALeavingNodeForwardsStaysConverted() {
        inRollout(1, sim -> {
            sim.delay(ofMillis(5), ofMillis(20));
            var _ = sim.leaveAsync(2);
            int keys = 300;
            for (int key = 0; key < keys; key++) {
                previous.run(sim.node(0), "once-async " + key);
                sim.advance(ofMillis(2));
            }
            sim.advance(ofSeconds(30));

            for (int key = 0; key < keys; key++) {
                assertThat(next.run(sim.node(1), "once " + key)).isEqualTo("5");
            }
        });
    }
}
