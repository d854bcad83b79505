package dev.casty.tests.turns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.MailboxFullException;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.Retry;
import dev.casty.depth.Slow;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The behavior of a durable class that declares nothing. */
class DefaultsTest {
    /** A message that fails until a given time. */
    record Add(Instant worksFrom) {}

    record AddOrGiveUp(Instant worksFrom) {}

    record AddInStage(Instant worksFrom) {}

    record AddAndRefuse() {}

    record Read() {}

    @Actor
    @Durable
    @Keyed("pouch")
    @Prefix("Pouch")
    static final class Pouch {
        int coins;

        Pouch(int number) {}

        @On
        int add(Add add, PouchContext ctx) {
            if (ctx.clock().instant().isBefore(add.worksFrom())) {
                throw new IllegalStateException("not yet");
            }
            return ++coins;
        }

        @On
        @Retry(maxAttempts = 2)
        void addOrGiveUp(AddOrGiveUp add, PouchContext ctx) {
            add(new Add(add.worksFrom()), ctx);
        }

        @On
        CompletionStage<Integer> addInStage(AddInStage add, PouchContext ctx) {
            return CompletableFuture.completedFuture(new Add(add.worksFrom())).thenApply(each -> add(each, ctx));
        }

        @On
        void addAndRefuse(AddAndRefuse add, PouchContext ctx) {
            coins++;
            ctx.refuse(new IllegalArgumentException("no"));
            ctx.deliverTo(PouchRef.of(ctx, 2)).send(new Add(Instant.EPOCH));
            ctx.pipeToSelf(
                    CompletableFuture.completedFuture(Instant.EPOCH),
                    (self, time) -> self.send(new Add(time)),
                    (self, failure) -> {});
        }

        @On
        int read(Read read) {
            return coins;
        }
    }

    enum Way {
        DELIVERY,
        LIMITED_DELIVERY,
        DELIVERY_WITH_STAGE,
        REFUSED_DELIVERY
    }

    @Actor
    @Durable
    @Prefix("Payer")
    static final class Payer {
        record Pay(Way way) {}

        int payments;

        @On
        void pay(Pay pay, PayerContext ctx) {
            payments++;
            var pouch = PouchRef.of(ctx, 1);
            var later = ctx.clock().instant().plus(Duration.ofMinutes(30));
            switch (pay.way()) {
                case DELIVERY -> ctx.deliverTo(pouch).send(new Add(later));
                case LIMITED_DELIVERY -> ctx.deliverTo(pouch).send(new AddOrGiveUp(later));
                case DELIVERY_WITH_STAGE -> ctx.deliverTo(pouch).send(new AddInStage(later));
                case REFUSED_DELIVERY -> ctx.deliverTo(pouch).send(new AddAndRefuse());
            }
        }
    }

    private final Simulation sim = Simulation.seeded(1, new MemoryJournal());

    @AfterEach
    void close() {
        sim.close();
    }

    @Test
    void aDeliveryIsRetriedUntilItSucceedsAlsoAcrossACrash() {
        pay(Way.DELIVERY);
        sim.crash();
        sim.advance(Duration.ofHours(1));

        assertThat(coins(1)).isEqualTo(1);
        assertThat(deadLetters()).isZero();
    }

    @Test
    void aDeliveryWhoseStageHasFailedIsRetried() {
        pay(Way.DELIVERY_WITH_STAGE);
        sim.advance(Duration.ofHours(1));

        assertThat(coins(1)).isEqualTo(1);
    }

    @Test
    void aDeclaredLimitStillApplies() {
        pay(Way.LIMITED_DELIVERY);

        assertThat(deadLetters()).isEqualTo(1);
    }

    @Test
    void refuseRollsBackWhatTheHandlerDoesBeforeAndAfterIt() {
        var pouch = PouchRef.of(sim.system(), 1);
        assertThatThrownBy(() -> pouch.ask(new AddAndRefuse())).hasRootCauseMessage("no");
        assertThatThrownBy(() -> pouch.once("a").ask(new AddAndRefuse())).hasRootCauseMessage("no");
        assertThatThrownBy(() -> pouch.once("a").ask(new AddAndRefuse())).hasRootCauseMessage("no");
        assertThatThrownBy(() -> sim.system()
                        .transaction(pouch)
                        .run(tx -> pouch.within(tx).ask(new AddAndRefuse())))
                .hasRootCauseMessage("no");
        sim.advance(Duration.ofMinutes(1));

        assertThat(coins(1)).isZero();
        assertThat(coins(2)).isZero();
    }

    @Test
    void aRefusedDeliveryIsKeptAsADeadLetter() {
        pay(Way.REFUSED_DELIVERY);

        assertThat(coins(1)).isZero();
        assertThat(deadLetters()).isEqualTo(1);
    }

    @Test
    @Slow
    void anIdIsKeptForItsTimeHoweverBusyTheActorIs() {
        var pouch = PouchRef.of(sim.system(), 1);
        var add = new Add(Instant.EPOCH);
        assertThatThrownBy(() -> IntStream.rangeClosed(0, 100_000)
                        .forEach(each -> pouch.once("id" + each).ask(add)))
                .isInstanceOf(MailboxFullException.class);
        int accepted = coins(1);

        assertThat(accepted).isGreaterThan(10_000);
        assertThat(pouch.once("id0").ask(add)).isEqualTo(1);
        sim.advance(Duration.ofHours(26));
        assertThat(pouch.once("new").ask(add)).isEqualTo(accepted + 1);
    }

    /** A snapshot with all ids must fit into a message to the replicas, which lowers the limit. */
    @Test
    @Slow
    void aReplicatedActorThatIsFullOfIdsSurvivesFailovers() {
        ClusterSimulation.run(1, 3, cluster -> {
            var add = new Add(Instant.EPOCH);
            var pouch = PouchRef.of(cluster.node(0), 1);
            assertThatThrownBy(() -> IntStream.range(0, 100_001)
                            .forEach(each -> pouch.once("id" + each).ask(add)))
                    .isInstanceOf(MailboxFullException.class);
            int coins = pouch.ask(new Read());

            for (int node = 0; node < 3; node++) {
                cluster.kill(node);
                cluster.advance(Duration.ofSeconds(30));
                var survivor = PouchRef.of(cluster.node((node + 1) % 3), 1);
                assertThat(survivor.once("id0").ask(add)).isEqualTo(1);
                assertThatThrownBy(() -> survivor.once("new").ask(add)).isInstanceOf(MailboxFullException.class);
                assertThat(survivor.ask(new Read())).isEqualTo(coins);
                cluster.restart(node);
            }
        });
    }

    private void pay(Way way) {
        sim.system().actor("payer", PayerRef.spec()).ask(new Payer.Pay(way));
        sim.advance(Duration.ofMinutes(5));
    }

    private int coins(int pouch) {
        return PouchRef.of(sim.system(), pouch).ask(new Read());
    }

    private int deadLetters() {
        var history = sim.system().inspector().history("/payer");
        sim.advance(Duration.ofSeconds(1));
        return history.resultNow().orElseThrow().pending().refused().size();
    }
}
