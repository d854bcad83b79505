package dev.casty.tests.turns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ReplyTo;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.Provided;
import dev.casty.testkit.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests a handler that blocks in an ask while its actor owes a reply. */
class BlockingAskTest {
    private static final int ARTICLES = 1_000;
    private static final AtomicInteger ENCODED_PRICES = new AtomicInteger();

    record Price(long cents) {
        /** Only the codec calls this. */
        @Override
        public long cents() {
            ENCODED_PRICES.incrementAndGet();
            return cents;
        }
    }

    enum Change {
        NONE,
        WRAPPED_MAP,
        COMPARED_LIST
    }

    record Fill() {}

    record Await(Change ofCallback) {}

    record Reprice(Change beforeAsk) {}

    record Relabel() {}

    record CountLabels() {}

    record Consult() {}

    record Conclude() {}

    @Actor
    @Durable
    @Keyed("turn_stock")
    @Prefix("Stock")
    static final class Stock {
        Map<Integer, Price> prices = new HashMap<>();
        List<String> labels = new ArrayList<>();
        final List<Long> history = new ArrayList<>();
        private final World world;

        Stock(String name, @Provided World world) {
            this.world = world;
        }

        @On
        void fill(Fill order) {
            for (int article = 0; article < ARTICLES; article++) {
                prices.put(article, new Price(100));
                labels.add("label " + article);
                history.add(100L);
            }
        }

        @On
        void await(Await query, ReplyTo<Long> reply) {
            var _ = world.bank.thenAccept(cents -> {
                change(query.ofCallback(), cents);
                reply.send(cents);
            });
        }

        @On
        void reprice(Reprice order, StockContext ctx) {
            change(order.beforeAsk(), 7);
            ctx.actor(PricerRef.spec()).ask(new Consult());
        }

        private void change(Change change, long cents) {
            switch (change) {
                case NONE -> {}
                case WRAPPED_MAP -> prices.put(0, new Price(cents));
                case COMPARED_LIST -> history.set(0, cents);
            }
        }

        @On
        void relabel(Relabel order, StockContext ctx) {
            var copy = new ArrayList<>(labels);
            labels = copy;
            ctx.actor(PricerRef.spec()).ask(new Consult());
            copy.add("new");
        }

        @On
        int countLabels(CountLabels query) {
            return labels.size();
        }
    }

    /** Makes the bank answer while its caller is blocked, and replies a second later. */
    @Actor
    @Prefix("Pricer")
    static final class Pricer {
        private final World world;

        Pricer(@Provided World world) {
            this.world = world;
        }

        @On
        CompletionStage<Boolean> consult(Consult order, PricerContext ctx) {
            world.bank.complete(20L);
            ctx.schedule(Duration.ofSeconds(1), new Conclude());
            return world.mail;
        }

        @On
        void conclude(Conclude due) {
            world.mail.complete(true);
        }
    }

    private static StockRef filledStock(Simulation simulation) {
        var stock = StockRef.of(simulation.system(), "1");
        stock.ask(new Fill());
        return stock;
    }

    @Test
    void aBlockingAskEncodesOnlyWhatHasChanged() {
        World.run((simulation, world) -> {
            var stock = filledStock(simulation);
            var reply = stock.askAsync(new Await(Change.NONE));
            simulation.runUntilIdle();
            ENCODED_PRICES.set(0);
            var beforeCommit = world.mail.thenApply(sent -> ENCODED_PRICES.get());

            stock.ask(new Reprice(Change.WRAPPED_MAP));

            assertThat(simulation.await(reply)).isEqualTo(20);
            assertThat(beforeCommit)
                    .as("the new price, at the ask and at the reply")
                    .isCompletedWithValue(2);
        });
    }

    @ParameterizedTest
    @CsvSource({
        "WRAPPED_MAP, NONE",
        "COMPARED_LIST, NONE",
        "NONE, WRAPPED_MAP",
        "NONE, COMPARED_LIST",
        "WRAPPED_MAP, WRAPPED_MAP",
        "COMPARED_LIST, COMPARED_LIST"
    })
    void aReplyWaitsForTheHandlerOnlyIfItsCallbackHasMadeAChange(Change ofHandler, Change ofCallback) {
        World.run((simulation, world) -> {
            var stock = filledStock(simulation);
            var reply = stock.askAsync(new Await(ofCallback));
            var wasEarly = world.mail.thenApply(sent -> reply.isDone());

            stock.ask(new Reprice(ofHandler));

            assertThat(wasEarly).isCompletedWithValue(ofCallback == Change.NONE);
            assertThat(simulation.await(reply)).isEqualTo(20);
        });
    }

    @Test
    void aNewCollectionCanStillBeChangedThroughALocalVariableAfterTheAsk() {
        World.run((simulation, world) -> {
            var stock = filledStock(simulation);
            var _ = stock.askAsync(new Await(Change.NONE));

            stock.ask(new Relabel());
            simulation.crash();

            assertThat(StockRef.of(simulation.system(), "1").ask(new CountLabels()))
                    .isEqualTo(ARTICLES + 1);
        });
    }
}
