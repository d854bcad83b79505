package dev.casty.tests.readmodels;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.annotation.Projection;
import dev.casty.depth.Slow;
import dev.casty.runtime.storage.readmodel.Partitioning;
import dev.casty.spi.Projector;
import dev.casty.tests.fixtures.TestSchema;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@Slow
class PartitionKeysTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int REGISTERS = 20;

    private final TestSchema schema = TestSchema.create();
    private final Projector keyed = new Receipts_ByRegisterProjector(new Receipts.ByRegister(schema));
    private final ActorSystem system = schema.start();

    @AfterEach
    void close() {
        system.close();
    }

    private void openRegisters() {
        IntStream.range(0, REGISTERS)
                .forEach(each -> RegisterRef.of(system, each).ask(new Receipts.Register.Opened()));
    }

    private void printReceipts() {
        IntStream.range(0, REGISTERS)
                .forEach(each -> ReceiptsRef.of(system, each % 3).ask(new Receipts.Printed(each)));
    }

    private void catchUp(Projector projection) {
        var running = system.projections().start(projection);
        assertThat(system.projections().await(keyed.name(), TIMEOUT)).isTrue();
        running.cancel();
    }

    private void assertEachRegisterHas(int receipts) {
        assertThat(schema.strings("SELECT receipts FROM counted"))
                .hasSize(REGISTERS)
                .containsOnly(String.valueOf(receipts));
    }

    @Test
    void eventsWithTheSameKeyKeepTheirOrder() {
        openRegisters();
        printReceipts();
        catchUp(keyed);
        assertEachRegisterHas(1);
    }

    @Test
    void severalEmittersWithoutAKeyKeepTheOrderOfTheLog() {
        openRegisters();
        printReceipts();
        catchUp(Receipts.declared(keyed, ""));
        assertEachRegisterHas(1);
    }

    @Test
    void aKeyCanBeAddedWhileThePartitionsAreAtDifferentPositions() {
        openRegisters();
        printReceipts();
        catchUp(Receipts.declared(keyed, ""));
        printReceipts();
        // Applies the first of the new receipts as the release without a key would.
        schema.execute("""
            UPDATE casty_projection SET position = 41 WHERE partition = (SELECT hash % 4 FROM casty_event WHERE id = 41);
            UPDATE counted SET receipts = 2 WHERE register = 0
            """);
        catchUp(keyed);
        printReceipts();
        catchUp(keyed);
        assertEachRegisterHas(3);
        assertThat(schema.strings("SELECT emitters FROM casty_projection"))
                .allMatch(each -> each.contains("partitioned by register"));
    }

    @Test
    void theStoredPartitionsKeepTheirKeyWhenOnlyOneIsDeclared() {
        openRegisters();
        catchUp(keyed);
        printReceipts();
        // Applies the first receipt as its own partition would.
        schema.execute("UPDATE counted SET receipts = 1 WHERE register = 0;"
                + "UPDATE casty_projection SET position = 21 WHERE partition = " + Partitioning.hash("0") % 4);
        catchUp(Receipts.declared(keyed, "register", 1));
        assertEachRegisterHas(1);
    }

    @Test
    void aKeyCanBeRemovedOnlyWhileAllPartitionsAreAtTheSamePosition() {
        openRegisters();
        catchUp(keyed);
        printReceipts();
        schema.execute("UPDATE casty_projection SET position = position + 1 WHERE partition = 0");
        var refused = system.projections().start(Receipts.declared(keyed, Projection.EMITTER));
        await().atMost(TIMEOUT)
                .until(() -> system.projections().status().getFirst().error().contains("was partitioned by register"));
        refused.cancel();
        assertEachRegisterHas(0);

        schema.execute("UPDATE casty_projection SET position = position - 1 WHERE partition = 0");
        catchUp(Receipts.declared(keyed, Projection.EMITTER));
        assertEachRegisterHas(1);
    }
}
