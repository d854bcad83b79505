package dev.casty.opentelemetry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.inspect.RunningHandler;
import dev.casty.journal.MemoryJournal;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests a transaction's span, meters and inspection. */
class TransactionTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @Actor
    @Durable
    @Keyed("jar")
    @Prefix("Jar")
    static final class Jar {
        record Take() {}

        record Put() {}

        int coins;

        Jar(int number) {}

        @On
        void take(Take take) {
            coins--;
        }

        @On
        void put(Put put) {
            coins++;
        }
    }

    private final ActorSystem system = ActorSystem.builder()
            .journal(new MemoryJournal())
            .askTimeout(PATIENCE)
            .build();
    private final JarRef from = JarRef.of(system, 1);
    private final JarRef to = JarRef.of(system, 2);

    @AfterEach
    void stop() {
        system.close();
    }

    private void move(Runnable halfway) {
        system.transaction(from, to).run(tx -> {
            from.within(tx).ask(new Jar.Take());
            halfway.run();
            to.within(tx).ask(new Jar.Put());
        });
    }

    @Test
    void itIsOneSpanWithItsAsksBelowIt() {
        var recorded = new SpanRecorder();
        system.listen(CastyTracing.of(recorded.sdk));

        recorded.request(() -> move(() -> {}));

        recorded.assertChild("Transaction Run", "request");
        recorded.assertChild("TransactionTest.Jar.Take", "Transaction Run");
        recorded.assertChild("TransactionTest.Jar.Put", "Transaction Run");
    }

    @Test
    void theInspectorShowsWhatHoldsAnActor() {
        move(() -> {
            assertThat(system.inspector().handlers())
                    .extracting(RunningHandler::message)
                    .containsExactly("TransactionTest.Jar.Take (held by a transaction of " + system.name() + ")");
            assertThat(meter("casty.transactions.held")).isEqualTo(1);
        });

        await().atMost(PATIENCE).until(() -> meter("casty.transactions.held") == 0);
        assertThat(meter("casty.transactions")).isEqualTo(1);
    }

    private double meter(String name) {
        return system.figures().stream()
                .filter(each -> each.measure().name().equals(name))
                .mapToDouble(each -> each.value())
                .sum();
    }
}
