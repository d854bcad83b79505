package dev.casty.tests.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.depth.Slow;
import dev.casty.journal.FileJournal;
import dev.casty.tests.readmodels.Application;
import dev.casty.transaction.TransactionAbortedException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the holds that a query takes. {@link TransactionContract} tests what it sees on each storage. */
@Slow
class BlockQueriesTest {
    private static final String ROOM = """
        @Actor @Durable @Keyed("room")
        final class Room {
            record Book() {}
            record Row(String code) {}
            int bookings;
            %s
            Room(int number) {}
            @View Row row() { return new Row(code); }
            @On void on(Book book) { bookings++; }
        }
        """;
    private static final String COMMANDS = """
        case "book" -> { RoomRef.of(system, 1).ask(new Room.Book()); yield ""; }
        case "count" -> system.transaction(RoomRef.of(system, 1), RoomRef.of(system, 2))
                .call(tx -> RoomRef.view(system).count());
        """;

    @TempDir
    Path folder;

    private String run(String members, String command) throws IOException {
        var release = Application.compile(folder, ROOM.formatted(members), COMMANDS);
        try (var system = release.as(() -> ActorSystem.builder()
                .journal(FileJournal.at(folder.resolve("journal")))
                .askTimeout(Duration.ofSeconds(30))
                .build())) {
            return release.run(system, command);
        }
    }

    @Test
    void aQueryReadsAParticipantWhoseRowDependsOnANewRandomField() throws IOException {
        run("static final String code = \"\";", "book");

        assertThat(run("String code = UUID.randomUUID().toString();", "count")).isEqualTo("1");
    }

    @Test
    void aQueryDoesNotRunTheStartHooksOfParticipantsWithoutAState() throws IOException {
        assertThat(run("String code = \"\"; @OnStart void start() { code = \"new\"; }", "count"))
                .isEqualTo("0");
    }

    @Test
    void aFailedHoldAbortsTheTransactionEvenIfTheBlockCatchesIt() {
        Deployment.simulated(1, app -> {
            var transaction = app.system().transaction(app.account(1)).timeout(Duration.ofSeconds(1));

            assertThatThrownBy(() -> transaction.run(tx -> {
                        app.sleep().accept(Duration.ofSeconds(2));
                        assertThatThrownBy(() -> AccountRef.find(app.system(), 1))
                                .isInstanceOf(TransactionAbortedException.class);
                    }))
                    .isInstanceOf(TransactionAbortedException.class);
        });
    }
}
