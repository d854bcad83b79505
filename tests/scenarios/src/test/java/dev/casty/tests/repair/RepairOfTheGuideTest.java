package dev.casty.tests.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.inspect.EffectFilter;
import dev.casty.inspect.EffectPage;
import dev.casty.inspect.EffectReport.Status;
import dev.casty.inspect.RepairAction;
import dev.casty.inspect.RepairResult;
import dev.casty.journal.FileJournal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The examples of the guide, on real threads and a file journal. */
class RepairOfTheGuideTest {
    @Test
    void aDeadLetterFromAnEarlierRunIsListedAndResent(@TempDir Path directory) {
        var world = new World();
        var builder = ActorSystem.builder()
                .journal(FileJournal.at(directory))
                .askTimeout(Duration.ofMinutes(1))
                .provide(World.class, world);
        try (var system = builder.build()) {
            ShopRef.of(system, 1).send(new Shop.Run(Shop.Step.BOOK, -1));
            eventually(() -> list(system).deadLetters() == 1);
        }
        world.isBroken = false;

        try (var system = builder.build()) {
            var operations = system.inspector().operations();
            eventually(() -> list(system).deadLetters() == 1);
            // region resend
            var bookings = EffectFilter.all().withMessage("Till.Book").containing("table is missing");
            RepairResult result =
                    operations.repair(RepairAction.RESEND, bookings).join();
            // endregion resend

            assertThat(result.repaired() + result.skipped()).isOne();
            eventually(() -> TillRef.of(system).ask(new Till.Booked()).equals(List.of(-1)));
        }
    }

    private static EffectPage list(ActorSystem system) {
        // region list
        var operations = system.inspector().operations();
        var troubled = EffectFilter.all().withStatus(Status.FAILING, Status.DEAD_LETTER);
        EffectPage page = operations.effects(troubled, "", 50).join();
        // endregion list
        return page;
    }

    private static void eventually(BooleanSupplier condition) {
        await().atMost(Duration.ofMinutes(1)).until(condition::getAsBoolean);
    }
}
