package dev.casty.journal.tool;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.SystemEvent;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.Retry;
import dev.casty.annotation.StableName;
import dev.casty.depth.Slow;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands with which an operator handles dead letters. */
@Slow
class DeadLettersTest {
    private static final int TIMEOUT_SECONDS = 60;

    /** Whether the press is out of order. This is not part of its state. */
    private static volatile boolean isBroken;

    @Actor
    @Durable
    static final class Author {
        record Write(String text) {}

        private final DeadLettersTest_PressRef press;

        int texts;

        Author(DeadLettersTest_PressRef press) {
            this.press = press;
        }

        @On
        void write(Write order, DeadLettersTest_AuthorContext ctx) {
            texts++;
            ctx.deliverTo(press).send(new Press.Print(order.text()));
        }
    }

    @Actor
    @Durable
    static final class Press {
        @StableName("shop.Print")
        record Print(String text) {}

        record Look() {}

        List<String> printed = new ArrayList<>();

        @On
        @Retry(maxAttempts = 3)
        void print(Print order, DeadLettersTest_PressContext ctx) {
            if (isBroken && order.text().length() > 1) {
                throw new IllegalStateException("out of ink");
            }
            printed.add(order.text() + " " + ctx.deliveryId().orElseThrow());
        }

        @On
        List<String> look(Look question) {
            return List.copyOf(printed);
        }
    }

    @TempDir
    Path directory;

    private String letter = "";

    private Run run(String command, String... more) {
        var all = new String[more.length + 2];
        all[0] = command;
        all[1] = directory.toString();
        System.arraycopy(more, 0, all, 2, more.length);
        return Run.of(directory, all);
    }

    private ActorSystem system() {
        return ActorSystem.builder()
                .askTimeout(Duration.ofMinutes(1))
                .journal(Shop.journal(directory))
                .build();
    }

    private static DeadLettersTest_PressRef press(ActorSystem system) {
        return system.actor("press", DeadLettersTest_PressRef.spec());
    }

    private static DeadLettersTest_AuthorRef author(ActorSystem system) {
        return system.actor("author", DeadLettersTest_AuthorRef.spec(press(system)));
    }

    private static void await(ActorSystem system, int texts) throws InterruptedException {
        long begin = System.nanoTime();
        while (press(system).ask(new Press.Look()).size() < texts) {
            assertThat(System.nanoTime() - begin).isLessThan(TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS));
            Thread.sleep(10);
        }
    }

    /** Sends two texts, the first of which can't be printed. */
    @BeforeEach
    void leaveADeadLetter() throws InterruptedException {
        isBroken = true;
        try (var system = system()) {
            var refused = new CountDownLatch(1);
            system.events().subscribe(SystemEvent.DeadLetter.class, _ -> refused.countDown());
            author(system).send(new Author.Write("poem"));
            author(system).send(new Author.Write("x"));
            assertThat(refused.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
            await(system, 1);
            assertThat(run("drop", "/author", "0-1", "--yes").err()).contains("nothing was dropped");
        }
        var listed = run("dead-letters").out();
        letter = listed.replaceAll("(?s)/author ([0-9a-f]+-1): .*", "$1");
    }

    /** Replaces the random id in the output with a fixed one. */
    private Run fixed(Run run) {
        return new Run(run.status(), run.out().replace(letter, "5d8a3c1f09b2e746-1"), run.err());
    }

    @Test
    void deadLettersAreListed() {
        fixed(run("dead-letters")).expect("dead-letters");
        fixed(run("resend", "/author", letter)).expect("resend");
    }

    @AfterEach
    void repair() {
        isBroken = false;
    }

    @Test
    void aDeadLetterIsResentWithTheSameId() throws InterruptedException {
        assertThat(run("show", "/author").out()).contains("dead letters", letter + " to /press", "\"poem\"");
        assertThat(run("resend", "/author", letter).out()).contains("/author sends " + letter + " once more");
        assertThat(run("dead-letters").out()).contains("no dead letters");
        assertThat(run("resend", "/author", letter).err()).contains("has no dead letter with the id " + letter);
        assertThat(run("list").out()).contains("to be woken at once");

        isBroken = false;
        try (var system = system()) {
            await(system, 2);
            assertThat(press(system).ask(new Press.Look())).last().isEqualTo("poem " + letter);
            author(system).send(new Author.Write("y"));
            await(system, 3);
        }
    }

    @Test
    void aDeadLetterIsResentAfterOnlyItsSenderWasRestored(@TempDir Path backups) throws InterruptedException {
        var backup = backups.resolve("author.txt").toString();
        run("drop", "/author", letter, "--yes");
        try (var system = system()) {
            var refused = new CountDownLatch(1);
            system.events().subscribe(SystemEvent.DeadLetter.class, _ -> refused.countDown());
            author(system).send(new Author.Write("song"));
            assertThat(refused.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
            assertThat(run("export", "/author", backup).err()).isEmpty();
            author(system).send(new Author.Write("y"));
            await(system, 2);
        }
        assertThat(run("import", backup, "--yes").status()).isZero();
        var song = run("dead-letters").out().replaceAll("(?s)/author ([0-9a-f]+-1): .*", "$1");
        run("resend", "/author", song);

        isBroken = false;
        try (var system = system()) {
            await(system, 3);
            assertThat(press(system).ask(new Press.Look())).last().isEqualTo("song " + song);
        }
    }

    @Test
    void aResentMessageThatFailsAgainBecomesADeadLetterAgain() throws InterruptedException {
        run("resend", "/author", letter);
        try (var system = system()) {
            var refused = new CountDownLatch(1);
            system.events().subscribe(SystemEvent.DeadLetter.class, _ -> refused.countDown());
            assertThat(refused.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)).isTrue();
        }
        assertThat(run("dead-letters").out()).contains(letter);
    }

    @Test
    void droppingADeadLetterRequiresConfirmation() throws InterruptedException {
        assertThat(run("drop", "/author", letter).err()).contains("nothing was dropped", "add --yes");
        assertThat(run("drop", "/author", letter, "--yes").out()).contains("dropped " + letter + " of /author");
        assertThat(run("dead-letters").out()).contains("no dead letters");
        try (var system = system()) {
            author(system).send(new Author.Write("y"));
            await(system, 2);
        }
    }

    @Test
    void deadLettersInADatabaseCanBeResentOrDropped() throws InterruptedException {
        var sent = TestServer.url();
        var dropped = TestServer.url();
        run("copy", sent);
        run("copy", dropped);
        assertThat(Run.of(directory, "resend", sent, "/author", letter).out()).contains("sends " + letter);
        assertThat(Run.of(directory, "drop", dropped, "/author", letter).err()).contains("nothing was dropped");
        assertThat(Run.of(directory, "drop", dropped, "/author", letter, "--yes")
                        .out())
                .contains("dropped " + letter);
        isBroken = false;
        try (var system = ActorSystem.builder()
                .askTimeout(Duration.ofMinutes(1))
                .journal(TestServer.journal(sent))
                .build()) {
            await(system, 2);
            assertThat(press(system).ask(new Press.Look())).last().isEqualTo("poem " + letter);
            assertThat(Run.of(directory, "resend", sent, "/author", letter).err())
                    .contains("nothing was resent");
        }
        assertThat(Run.of(directory, "dead-letters", dropped).out()).contains("no dead letters");
    }

    @Test
    void nothingIsChangedWhileASystemHasTheJournalOpen() {
        try (var system = system()) {
            assertThat(system.name()).isNotEmpty();
            assertThat(run("resend", "/author", letter).err()).contains("nothing was resent", "is locked by");
        }
    }
}
