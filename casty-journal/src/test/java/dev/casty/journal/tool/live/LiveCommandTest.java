package dev.casty.journal.tool.live;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.EventLog;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.Projection;
import dev.casty.annotation.Retry;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import dev.casty.dashboard.Dashboard;
import dev.casty.depth.Slow;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.tool.console.UsageException;
import dev.casty.journal.tool.syntax.Arguments;
import dev.casty.saga.GetStatus;
import dev.casty.saga.StepRefusedException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs the {@code live} commands against a system with two dead letters. */
@Slow
class LiveCommandTest {
    private static final String TOKEN = "the token of ada lovelace";
    private static final Map<String, String> AS_OPERATOR = Map.of("CASTY_TOKEN", TOKEN + "\n");
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final ActorSystem system =
            ActorSystem.builder().name("post").journal(new MemoryJournal()).build();
    private final Dashboard dashboard =
            Dashboard.builder().bind("localhost", 0).operator("ada", TOKEN).start(system);

    record Letter(String address) {}

    @Actor
    @Durable
    @Prefix("Writer")
    static final class Writer {
        String address = "";

        @On
        void write(Letter letter, WriterContext ctx) {
            address = letter.address();
            ctx.deliverTo(ctx.system().actor("courier", CourierRef.spec())).send(letter);
        }
    }

    @Actor
    @Prefix("Courier")
    static final class Courier {
        @On
        @Retry(abortOn = IllegalArgumentException.class)
        void deliver(Letter letter) {
            throw new IllegalArgumentException("unknown address " + letter.address());
        }
    }

    @Saga
    @Keyed("mailing")
    @Prefix("Mailing")
    abstract static class Mailing {
        Mailing(String id) {}

        @Start
        void begin(Letter letter) {}

        @Step(pointOfNoReturn = true)
        void post() {}

        @Step
        void bill() {
            throw new StepRefusedException("no account");
        }
    }

    @Actor
    @Durable
    @Keyed("postbox")
    @Prefix("Postbox")
    @Emits(Letter.class)
    @EventLog
    static final class Postbox {
        @On
        boolean post(Letter letter, PostboxContext ctx) {
            ctx.emit(letter);
            return true;
        }
    }

    @Projection(value = "addresses", of = Postbox.class)
    record Addresses(List<String> known) {
        @On
        void add(Letter letter) {
            if (letter.address().isEmpty()) {
                throw new IllegalArgumentException("no address");
            }
            known.add(letter.address());
        }
    }

    @BeforeEach
    void createDeadLetters() {
        system.actor("bob", WriterRef.spec()).ask(new Letter("\033[2J"), TIMEOUT);
        system.actor("\"zoë\"&co", WriterRef.spec()).ask(new Letter("nowhere"), TIMEOUT);
        await().atMost(TIMEOUT).until(() -> run("effects URL").contains("2 dead letters"));
    }

    @AfterEach
    void close() {
        dashboard.close();
        system.close();
    }

    private String run(String line) {
        return run(line, AS_OPERATOR);
    }

    private String run(String line, Map<String, String> environment) {
        var out = new ByteArrayOutputStream();
        var args = List.of(line.replace("URL", dashboard.address().toString()).split(" ", -1));
        try {
            int status = Arguments.parse(LiveSyntax.spec(), args, parsed -> new LiveCommand(parsed, environment))
                    .run(new PrintStream(out, true, UTF_8));
            return out.toString(UTF_8) + "exit status " + status;
        } catch (UsageException | IOException e) {
            return out.toString(UTF_8) + "error: " + e.getMessage();
        }
    }

    @Test
    void dropSkipsTheEventOnWhichAProjectionFails() {
        var known = new CopyOnWriteArrayList<String>();
        system.projections().start(new LiveCommandTest_AddressesProjector(new Addresses(known)));
        PostboxRef.of(system).ask(new Letter(""), TIMEOUT);
        PostboxRef.of(system).ask(new Letter("home"), TIMEOUT);
        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(run("effects URL")).contains("1 failing", "/projection:addresses", "no address"));

        assertThat(run("drop URL --actor /projection:addresses --status failing --yes"))
                .endsWith("exit status 0");
        assertThat(system.projections().await("addresses", TIMEOUT)).isTrue();
        assertThat(known).containsExactly("home");
    }

    @Test
    void reportsShowTheSystemAndCannotControlTheTerminal() {
        assertThat(run("effects URL --actor /bob"))
                .contains("from /bob to /courier", "1 attempt", "unknown address", "1 dead letter,")
                .doesNotContain("\033");
        assertThat(run("effects URL --limit 1")).contains("only the first 1 are shown");
        assertThat(run("search URL &CO")).contains("/\"zoë\"&co").doesNotContain("/bob");
        assertThat(run("search URL nobody")).contains("no matching actors");
        assertThat(run("state URL /bob")).contains("address = \"\\u001b[2J\"", "Letter");
        assertThat(run("nodes URL")).contains("uptime", "post");
        assertThat(run("--help")).contains("passivate", "CASTY_TOKEN", "exit status 0");
        assertThat(run("drop --help")).contains("--receiver", "exit status 0");
    }

    @Test
    void aRepairIsOnlyPreviewedUntilItIsConfirmed() {
        var drop = "drop URL --status dead-letter --actor /\"zoë\"&co";
        assertThat(run(drop)).contains("unknown address nowhere", "error: nothing was changed");
        assertThat(run(drop + " --yes=false")).contains("error: option '--yes' should be specified without");

        assertThat(run(drop + " --yes")).contains("completed: 1 repaired", "exit status 0");

        assertThat(run("effects URL")).contains("/bob", "1 dead letter,");
        assertThat(run("repairs URL")).contains("by ada", "1 recent repair");
    }

    @Test
    void aWaitingSagaIsListedAndResolved() {
        var saga = MailingRef.of(system, "7");
        saga.ask(new Letter("home"), TIMEOUT);
        await().atMost(TIMEOUT).until(() -> saga.ask(new GetStatus(), TIMEOUT).needsOperator());

        assertThat(run("sagas URL")).contains("/mailing-7 waits at bill", "no account", "1 saga waits");
        assertThat(run("skip-step URL /mailing-7 bill")).contains("by hand", "error: nothing was changed");
        assertThat(run("undo-saga URL /mailing-7 post --yes")).contains("not at the step post", "exit status 2");
        assertThat(run("skip-step URL /mailing-7 bill --yes")).contains("completed: 1 repaired", "exit status 0");
        assertThat(run("sagas URL")).contains("completed").doesNotContain("waits");
    }

    @Test
    void aRefusedOrMistypedRepairChangesNothing() {
        var drop = "drop URL --status dead-letter --yes";
        assertThat(run(drop, Map.of())).contains("HTTP 403", "CASTY_TOKEN");
        assertThat(run(drop + " --actor ")).contains("error: actor must not be empty");
        assertThat(run(drop + " --actr /bob")).contains("error: Unknown option", "`live drop --help`");
        assertThat(run("restart URL /nobody --yes")).contains("incomplete", "exit status 2");

        assertThat(run("effects URL")).contains("2 dead letters");
    }

    /** Creating a client opens no connection. */
    @Test
    void credentialsAreNeitherSentInPlainTextNorPrinted() {
        assertThatThrownBy(() -> new DashboardClient("http://shop.invalid", AS_OPERATOR, false))
                .hasMessageContaining("--insecure");
        assertThatThrownBy(() -> new DashboardClient("https://ada:secret@shop.invalid", Map.of(), false))
                .hasMessageStartingWith("URL must be")
                .hasMessageNotContaining("secret");
    }
}
