package dev.casty.tests.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Slow;
import dev.casty.journal.MemoryJournal;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pending, stashed and kept events survive the renaming of their emitter, without a schema file. */
class RenamedEmitterTest {
    private static final String PROGRAM = """
        @Actor @Durable @Keyed("account")
        @Emits(value = Account.Event.class, to = {Ledger.class, Exporter.class, Archive.class})
        final class Account {
            sealed interface Event { int cents(); }
            record Paid(int cents) implements Event {}
            record Pay() {}
            Account(String owner) {}
            @On void pay(Pay order, AccountContext ctx) { ctx.emit(new Paid(100)); }
        }

        @Actor @Durable @Keyed("ledger") final class Ledger {
            private final World world;
            Ledger(String owner, @Provided World world) { this.world = world; }
            @On void paid(Account.Paid event) { world.log("ledger " + event.cents()); }
        }

        @Actor @Keyed("exporter") final class Exporter {
            private final World world;
            Exporter(String owner, @Provided World world) { this.world = world; }
            @On void export(Emitted<Account.Event> emitted) { world.log("exporter " + emitted.event().cents()); }
        }

        @Actor @Durable @Keyed("archive") final class Archive {
            record Open() {}
            private final World world;
            Archive(@Provided World world) { this.world = world; }
            @On void open(Open order, ArchiveContext ctx) { ctx.unstashAll(); }
            @On void paid(Account.Paid event, ArchiveContext ctx) {
                if (world.isDown()) ctx.stash(); else world.log("archive " + event.cents());
            }
        }

        final class Main {
            static void act(Simulation simulation) { AccountRef.of(simulation.system(), "ada").ask(new Account.Pay()); }
            static void report(Simulation simulation, World world) {
                var reader = simulation.follow(AccountRef.of(simulation.system(), "ada").events(EventPosition.START));
                ArchiveRef.of(simulation.system()).ask(new Archive.Open());
                simulation.advance(Duration.ofSeconds(1));
                reader.received().forEach(each -> world.log("reader " + each.cents()));
                reader.cancel();
            }
        }
        """;
    private static final String RENAMED = PROGRAM.replace("Account", "Wallet")
            .replace("final class Wallet", "@StableName(\"shop.Account\") final class Wallet");

    @TempDir
    static Path folder;

    private static Release first;

    @BeforeAll
    static void compileTheFirstRelease() {
        first = Release.compile(folder, PROGRAM);
    }

    @Test
    void theStableNameOfTheEmitterCoversItsEvents() {
        assertEveryConsumerGetsTheEvent(RENAMED);
    }

    @Slow
    @Test
    void aRenamedPartOfTheKeyStillReactivatesTheEmitter() {
        assertEveryConsumerGetsTheEvent(PROGRAM.replace("String owner", "String holder"));
    }

    @Slow
    @ParameterizedTest
    @ValueSource(
            strings = {
                "@StableName(\"shop.Account$Paid\")",
                "@StableName(\"Paid\")",
                "@StableName(\"shop.Account$Paid\") @SubtypeName(\"Paid\")"
            })
    void aRenamedEventMayKeepEitherOfItsNames(String names) {
        assertEveryConsumerGetsTheEvent(
                RENAMED.replace("Paid", "Settled").replace("record Settled", names + " record Settled"));
    }

    @Slow
    @Test
    void aSubtypeThatIsReadUnderItsSimpleNameStillHasItsTypeChecked() {
        var journal = new MemoryJournal();
        var typed = PROGRAM.replace("Paid(int cents)", "Paid(int cents, Duration after)");
        Release.compile(folder, typed.replace("Paid(100)", "Paid(100, Duration.ZERO)"))
                .actDuringOutage(journal);
        var retyped = PROGRAM.replace(
                        "record Paid(int cents)",
                        "@StableName(\"shop.Account$Paid\") record Paid(int cents, Instant after)")
                .replace("Paid(100)", "Paid(100, null)")
                .replaceAll("(?s)var reader.*reader.cancel\\(\\);", "");

        assertThat(Release.compile(folder, retyped).recover(journal).stored()).isEmpty();
    }

    private static void assertEveryConsumerGetsTheEvent(String source) {
        var journal = new MemoryJournal();
        first.actDuringOutage(journal);

        assertThat(Release.compile(folder, source).recover(journal).stored())
                .containsExactlyInAnyOrder("ledger 100", "exporter 100", "archive 100", "reader 100");
    }
}
