package dev.casty.tests.erasure;

import static dev.casty.tests.erasure.Markers.NAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.depth.Slow;
import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.EffectReport.Status;
import dev.casty.inspect.RepairAction;
import dev.casty.postgres.PostgresJournal;
import dev.casty.postgres.PostgresOutbox;
import dev.casty.tests.fixtures.TestSchema;
import dev.casty.tests.readmodels.Application;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The relay of the outbox holds the dead letters of all receivers, whichever release has written their messages. */
@Slow
class OutboxDeadLetterTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final ConditionFactory SOON = await().atMost(TIMEOUT);

    private static final String PAYEE = """
        @Actor @Durable @Keyed("payee")
        final class Payee {
            record Pay(%s) {}
            record Refund(PayeeRef to%s) {}
            record Open() {}
            record Forget() {}
            record Get() {}
            record Stall() {}
            boolean isStalled;
            boolean isOpen;
            String paid = "";
            Payee(String id) {}
            @On void on(Stall stall) { isStalled = !isStalled; }
            @On @Retry(maxAttempts = 10_000, maxBackoff = "100ms", abortOn = IllegalStateException.class) void on(Pay pay) {
                if (isStalled) throw new UnsupportedOperationException("stalled");
                if (!isOpen) throw new IllegalStateException("closed");
                paid = pay.toString();
            }
            @On void on(Refund refund) { paid = "refund" + refund.toString().contains("EUR"); }
            @On void on(Open open) { isOpen = true; }
            @On void on(Forget forget, PayeeContext ctx) { ctx.erase(); }
            @On String on(Get get) { return paid; }
        }
        """;
    private static final String COMMANDS = """
        case "open" -> { PayeeRef.of(system, words[1]).ask(new Payee.Open()); yield ""; }
        case "stall" -> { PayeeRef.of(system, words[1]).ask(new Payee.Stall()); yield ""; }
        case "forget" -> { PayeeRef.of(system, words[1]).ask(new Payee.Forget()); yield ""; }
        case "get" -> PayeeRef.of(system, words[1]).ask(new Payee.Get());
        """;
    private static final String PAY = """
        case "pay" -> {
            var journal = dev.casty.postgres.PostgresJournal.at(words[1]).schema(words[2]);
            try (var sender = ActorSystem.builder().journal(journal).build();
                    var outbox = dev.casty.postgres.PostgresOutbox.open(journal, sender);
                    var connection = java.sql.DriverManager.getConnection(words[1])) {
                connection.setAutoCommit(false);
                var payee = PayeeRef.of(sender, words[3]);
                if (words[4].isEmpty()) outbox.deliverTo(connection, payee).send(new Payee.Refund(payee, "EUR"));
                else outbox.deliverTo(connection, payee).send(new Payee.Pay(500, "EUR", words[4]));
                connection.commit();
            } catch (java.sql.SQLException e) {
                throw new IllegalStateException(e);
            }
            yield "";
        }
        """;

    @TempDir
    static Path folder;

    private static Application earlier;
    private static Application later;

    private final TestSchema schema = TestSchema.create();

    /** The journal of the running system. */
    private PostgresJournal journal = schema.journal();

    @BeforeAll
    static void compile() throws IOException {
        earlier = Application.compile(folder, PAYEE.formatted("long cents", ""), COMMANDS);
        later = Application.compile(
                folder,
                PAYEE.formatted("long cents, String currency, @Sensitive String payer", ", String currency"),
                COMMANDS + PAY);
    }

    @Test
    void aReleaseRelaysTheComponentsThatItLacks() {
        pay("1", "Ada");

        run(earlier, system -> relay(system, 1));

        run(
                later,
                system -> assertThat(resend(later, system, "1")).isEqualTo("Pay[cents=500, currency=EUR, payer=Ada]"));
    }

    @Test
    void aMessageWithARefWaitsForAReleaseThatHasAllOfItsComponents() {
        pay("1", "");

        run(
                earlier,
                system -> relayUntil(
                        system,
                        () -> schema.strings("SELECT error FROM casty_outbox").stream()
                                .anyMatch(error -> String.valueOf(error).contains("its component currency"))));

        schema.execute("UPDATE casty_outbox SET error = NULL");
        run(
                later,
                system -> relayUntil(
                        system, () -> later.as(() -> later.run(system, "get 1")).equals("refundtrue")));
    }

    private void relayUntil(ActorSystem system, Callable<Boolean> condition) {
        try (var outbox = PostgresOutbox.open(journal, system)) {
            outbox.startRelay();
            SOON.until(condition);
        }
    }

    @Test
    void anErasureRemovesTheSensitiveComponentsForItsOwnActorOnly() {
        pay("1", NAME);
        pay("2", "Bystander");
        run(later, system -> relay(system, 2));
        assertThat(Markers.in(schema)).isNotEmpty();

        run(earlier, system -> {
            earlier.run(system, "forget 1");
            assertThat(Markers.in(schema)).isEmpty();
        });

        run(later, system -> {
            assertThat(resend(later, system, "1")).isEqualTo("Pay[cents=500, currency=EUR, payer=null]");
            assertThat(resend(later, system, "2")).isEqualTo("Pay[cents=500, currency=EUR, payer=Bystander]");
        });
    }

    @Test
    void anErasureIsIncompleteWhileTheTableHasASensitiveValue() {
        pay("1", NAME);

        run(earlier, system -> {
            assertThat(erase(system, "1")).singleElement().asString().contains("the outbox has a pending message");
            assertThat(erase(system, "2")).isEmpty();
        });
    }

    @Test
    void aMessageThatWasJustHandledIsErased() {
        pay("1", NAME);

        run(earlier, system -> {
            earlier.run(system, "open 1");
            relayUntil(system, () -> earlier.run(system, "get 1").contains("500"));
            SOON.until(() -> system.inspector()
                    .operations()
                    .effects(EffectFilter.all(), "", 1)
                    .join()
                    .effects()
                    .isEmpty());

            assertThat(erase(system, "1")).isEmpty();
            assertThat(Markers.in(schema)).isEmpty();
        });
    }

    @Test
    void aMessageThatIsPendingAtTheErasureIsErasedWhenItBecomesADeadLetter() {
        pay("1", NAME);

        run(earlier, system -> {
            earlier.run(system, "stall 1");
            relayUntil(
                    system, () -> schema.strings("SELECT 1 FROM casty_outbox").isEmpty());
            assertThat(erase(system, "1")).singleElement().asString().contains("the outbox has a pending message");

            earlier.run(system, "stall 1");

            SOON.until(() -> Markers.in(schema).isEmpty());
            assertThat(resend(earlier, system, "1")).isEqualTo("Pay[cents=500]");
        });
    }

    private static List<String> erase(ActorSystem system, String payee) {
        return system.inspector().operations().erase("payee-" + payee).join().problems();
    }

    private void run(Application release, Consumer<ActorSystem> work) {
        journal = schema.journal();
        release.as(() -> {
            try (var system =
                    ActorSystem.builder().askTimeout(TIMEOUT).journal(journal).build()) {
                work.accept(system);
                return system;
            }
        });
    }

    /** Leaves a row in the outbox. The command starts a system of its own, because an outbox needs the journal. */
    private void pay(String payee, String payer) {
        try (var idle = ActorSystem.builder().build()) {
            later.as(() -> later.run(idle, String.join(" ", "pay", schema.url(), schema.name(), payee, payer)));
        }
    }

    /** Relays the rows, whose handlers fail. */
    private void relay(ActorSystem system, int rows) {
        var dead = EffectFilter.all().withStatus(Status.DEAD_LETTER);
        var operations = system.inspector().operations();
        try (var outbox = PostgresOutbox.open(journal, system)) {
            outbox.startRelay();
            SOON.until(() -> operations.effects(dead, "", rows).join().effects().size() == rows
                    && schema.strings("SELECT 1 FROM casty_outbox").isEmpty());
        }
    }

    /** Returns the message that the payee gets. */
    private static String resend(Application release, ActorSystem system, String payee) {
        release.run(system, "open " + payee);
        system.inspector()
                .operations()
                .repair(RepairAction.RESEND, EffectFilter.all().toReceiver("/payee-" + payee))
                .join();
        return SOON.until(() -> release.run(system, "get " + payee), paid -> !paid.isEmpty());
    }
}
