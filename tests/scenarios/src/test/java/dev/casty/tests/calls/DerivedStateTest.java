package dev.casty.tests.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.SystemEvent;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Await;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import dev.casty.annotation.OnStop;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import dev.casty.annotation.Supervised;
import dev.casty.journal.MemoryJournal;
import dev.casty.saga.GetResult;
import dev.casty.testkit.Simulation;
import dev.casty.tests.fixtures.Storage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that a thrown refusal leaves nothing stale that an actor has derived from its persisted fields. */
class DerivedStateTest {
    record Add(long cents) {}

    record AddChecked(long cents) {}

    record AddLater(long cents) {}

    record Show() {}

    /** Changes its balance through a transient alias, and caches it in a field that its stop hook saves. */
    @Actor(refusals = InsufficientFunds.class)
    @Durable
    @Keyed("piggy-bank")
    @Supervised(maxRestarts = 0)
    @Prefix("PiggyBank")
    static final class PiggyBank {
        long[] balance = {100};
        long lowestAtStop;
        List<Long> entries = new ArrayList<>();
        transient long[] alias = {};
        transient long cached;
        transient int handled;

        PiggyBank(String name) {}

        @OnStart
        void start() {
            alias = balance;
            cached = balance[0];
        }

        @OnStop
        void stop() {
            lowestAtStop = Math.min(lowestAtStop, cached);
        }

        @On
        void add(Add order) {
            handled++;
            entries.add(order.cents());
            alias[0] += order.cents();
            cached += order.cents();
            if (cached < 0) {
                throw new InsufficientFunds(-cached);
            }
        }

        @On
        void addChecked(AddChecked order) {
            if (cached + order.cents() < 0) {
                throw new InsufficientFunds(1);
            }
            add(new Add(order.cents()));
        }

        @On
        void addLater(AddLater order, PiggyBankContext ctx) {
            ctx.deliverTo(ctx.self()).send(new Add(order.cents()));
        }

        @On
        List<Long> show(Show query) {
            return List.of(balance[0], cached, lowestAtStop, (long) handled);
        }
    }

    /** Has nothing to derive, so its timer shows whether it has kept its instance. */
    @Actor(refusals = InsufficientFunds.class)
    @Durable
    @Keyed("coin-box")
    @Prefix("CoinBox")
    static final class CoinBox {
        final String name;
        long balance = 100;

        CoinBox(String name) {
            this.name = name;
        }

        @On
        long add(Add order) {
            balance += order.cents();
            if (balance < 0) {
                throw new InsufficientFunds(-balance);
            }
            return balance;
        }

        @On
        void addLater(AddLater order, CoinBoxContext ctx) {
            ctx.schedule(Duration.ofSeconds(1), new Add(order.cents()));
        }
    }

    @Saga(refusals = InsufficientFunds.class)
    @Keyed("fundraiser")
    @Prefix("Fundraiser")
    abstract static class Fundraiser {
        long[] balance = {100};
        transient long[] alias = {};

        Fundraiser(String name) {}

        @OnStart
        void start() {
            alias = balance;
        }

        @Start
        void open(String purpose) {}

        @Step(optional = true, undo = "nothing")
        void overdraw() {
            balance[0] -= 500;
            throw new InsufficientFunds(400);
        }

        void nothing() {}

        @Await(when = "isSolvent")
        void add(Add order) {
            alias[0] += order.cents();
        }

        boolean isSolvent() {
            return alias[0] > 0;
        }

        @On
        long show(Show query) {
            return balance[0];
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"FILE", "REPLICAS"})
    void depositsAfterRefusalsSurviveACrash(Storage storage) {
        Site.run(storage, 1, site -> {
            var bank = PiggyBankRef.of(site.system(), "1");
            assertThatThrownBy(() -> bank.once("a").ask(new Add(-500))).isInstanceOf(InsufficientFunds.class);
            bank.ask(new Add(1));
            assertThatThrownBy(() -> bank.ask(new Add(-500))).isInstanceOf(InsufficientFunds.class);
            bank.ask(new Add(2));
            bank.ask(new AddLater(-500));
            bank.ask(new AddLater(4));
            site.advance(Duration.ofSeconds(1));
            assertThat(bank.ask(new Show())).containsExactly(107L, 107L, 0L, 1L);

            site.crash(1);
            site.advance(Duration.ofSeconds(10));

            var recovered = PiggyBankRef.of(site.system(), "1");
            assertThat(recovered.ask(new Show())).startsWith(107L, 107L, 0L);
            assertThatThrownBy(() -> recovered.once("a").ask(new Add(-500))).hasMessage("400 cents are missing");
        });
    }

    @Test
    void aReplacementIsNotReportedAndCreatesNoActor() {
        Simulation.run(1, new MemoryJournal(), simulation -> {
            var events = new CopyOnWriteArrayList<SystemEvent>();
            var _ = simulation.system().events().subscribe(SystemEvent.class, events::add);
            var bank = PiggyBankRef.of(simulation.system(), "1");

            for (int round = 0; round < 20; round++) {
                assertThatThrownBy(() -> bank.ask(new Add(-500))).hasMessage("400 cents are missing");
            }
            simulation.advance(Duration.ofSeconds(1));

            assertThat(events).isEmpty();
            assertThat(PiggyBankRef.all(simulation.system())).isEmpty();
        });
    }

    @Test
    void aRefusalBeforeAnyChangeKeepsTheInstance() {
        Simulation.run(1, new MemoryJournal(), simulation -> {
            var bank = PiggyBankRef.of(simulation.system(), "1");
            bank.ask(new Add(1));

            assertThatThrownBy(() -> bank.ask(new AddChecked(-500))).isInstanceOf(InsufficientFunds.class);

            assertThat(bank.ask(new Show())).containsExactly(101L, 101L, 0L, 1L);
        });
    }

    @Test
    void aClassWithoutDerivedStateKeepsItsInstance() {
        Simulation.run(1, new MemoryJournal(), simulation -> {
            var box = CoinBoxRef.of(simulation.system(), "1");
            box.ask(new AddLater(5));

            assertThatThrownBy(() -> box.ask(new Add(-500))).isInstanceOf(InsufficientFunds.class);
            simulation.advance(Duration.ofSeconds(2));

            assertThat(box.ask(new Add(0))).isEqualTo(105);
        });
    }

    @Test
    void aSagaContinuesOnANewInstanceAfterARefusedStep() {
        Simulation.run(1, new MemoryJournal(), simulation -> {
            var fundraiser = FundraiserRef.of(simulation.system(), "1");
            fundraiser.ask("a gift");
            simulation.advance(Duration.ofSeconds(1));

            fundraiser.ask(new Add(7));
            fundraiser.ask(new GetResult());

            assertThat(fundraiser.ask(new Show())).isEqualTo(107);
        });
    }
}
