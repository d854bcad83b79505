package dev.casty.tests.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.casty.ActorFailedException;
import dev.casty.ActorSystem;
import dev.casty.Result;
import dev.casty.StateException;
import dev.casty.SystemEvent;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.LoadState;
import dev.casty.annotation.On;
import dev.casty.annotation.OnResult;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.SaveState;
import dev.casty.depth.Slow;
import dev.casty.journal.MemoryJournal;
import dev.casty.saga.GetResult;
import dev.casty.saga.SagaFailedException;
import dev.casty.testkit.Simulation;
import dev.casty.testkit.alone.Alone;
import dev.casty.tests.calls.Till.Way;
import dev.casty.tests.fixtures.Storage;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the exceptions in {@code @Actor(refusals = ...)}: what they roll back, and how they reach callers. */
@Slow
class DeclaredRefusalsTest {
    /** Has no string in its messages, but one of its refusals needs a codec for its own message. */
    @Actor(refusals = {InsufficientFunds.class, IllegalStateException.class})
    @Prefix("Jar")
    static final class Jar {
        record Grab() {}

        int grabs;

        @On
        @SuppressWarnings("CASTY-0423")
        void grab(Grab order) {
            throw new InsufficientFunds(++grabs);
        }
    }

    @Actor(refusals = InsufficientFunds.class)
    @Durable
    @Prefix("Tally")
    static final class Tally {
        record Add(String entry, boolean isRefused) {}

        private final List<String> entries = new ArrayList<>();
        private final boolean clears;

        Tally(boolean clears) {
            this.clears = clears;
        }

        @SaveState
        List<String> save() {
            return List.copyOf(entries);
        }

        @LoadState
        void load(List<String> saved) {
            if (clears) {
                entries.clear();
            }
            entries.addAll(saved);
        }

        @On
        List<String> add(Add order) {
            entries.add(order.entry());
            if (order.isRefused()) {
                throw new InsufficientFunds(1);
            }
            return save();
        }
    }

    @Actor(refusals = InsufficientFunds.class)
    @Durable
    @Keyed("shopper")
    @Prefix("Customer")
    static final class Customer {
        record Shop() {}

        record Results() {}

        record Rethrow() {}

        List<String> results = new ArrayList<>();

        Customer(String name) {}

        @On
        void shop(Shop order, CustomerContext ctx) {
            for (var way : Way.values()) {
                ctx.call(TillRef.of(ctx, way.name()), new Till.Take(way));
            }
            ctx.call(TillRef.of(ctx, "full"), new Till.RefuseToPut(5000));
        }

        @On
        void rethrow(Rethrow order, CustomerContext ctx) {
            ctx.call(CardRef.of(ctx, "empty"), new Card.Spend(101));
        }

        @OnResult(Till.class)
        void taken(Till.Take call, Result<Long> result, CustomerContext ctx) {
            var refusal = (InsufficientFunds) ctx.refusal().orElseThrow();
            results.add(result + " " + refusal.missing + " " + refusal.getCause());
        }

        @OnResult(Till.class)
        void put(Till.RefuseToPut call, Result<Void> result, CustomerContext ctx) {
            results.add("limit " + ((Funds.Overflow) ctx.refusal().orElseThrow()).limit);
        }

        @OnResult(Card.class)
        void spent(Card.Spend call, Result<Long> result, CustomerContext ctx) {
            throw (InsufficientFunds) ctx.refusal().orElseThrow();
        }

        @On
        List<String> results(Results query) {
            return List.copyOf(results);
        }
    }

    private static List<ActorSystem> nodes(Site site) {
        return site instanceof Site.Clustered cluster
                ? IntStream.range(0, Site.NODES)
                        .<ActorSystem>mapToObj(cluster.simulation::node)
                        .toList()
                : List.of(site.system());
    }

    private static List<SystemEvent> recordEvents(ActorSystem system) {
        var events = new CopyOnWriteArrayList<SystemEvent>();
        var _ = system.events().subscribe(SystemEvent.class, events::add);
        return events;
    }

    private static void assertIsRefusal(@Nullable Throwable thrown) {
        assertThat(thrown)
                .isExactlyInstanceOf(InsufficientFunds.class)
                .hasMessage("7 cents are missing")
                .hasFieldOrPropertyWithValue("missing", 7L)
                .cause()
                .isInstanceOf(IOException.class)
                .hasMessage("the drawer is stuck");
    }

    @ParameterizedTest
    @EnumSource(names = {"FILE", "REPLICAS", "SHARED"})
    void everyCallerGetsTheRefusalItself(Storage storage) {
        Site.run(storage, 1, site -> {
            for (var node : nodes(site)) {
                for (var way : Way.values()) {
                    var till = TillRef.of(node, "1");
                    assertIsRefusal(catchThrowable(() -> till.ask(new Till.Take(way))));
                    assertIsRefusal(catchThrowable(() -> till.once(way.name()).ask(new Till.Take(way))));
                    var future = till.askAsync(new Till.Take(way));
                    site.advance(Duration.ofMillis(200));
                    assertIsRefusal(future.exceptionNow());
                }
                assertIsRefusal(catchThrowable(() -> TillRef.of(node, "1").ask(new Till.Defer())));
                assertIsRefusal(catchThrowable(
                        () -> TillRef.of(node, "1").once("deferred").ask(new Till.Defer())));
            }
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"FILE", "REPLICAS"})
    void aRefusalIsRepeatedAfterACrashAndCreatesNoActor(Storage storage) {
        Site.run(storage, 1, site -> {
            assertThatThrownBy(() -> CardRef.of(site.system(), "1").ask(new Card.Spend(130)))
                    .hasMessage("30 cents are missing");
            assertThatThrownBy(() -> CardRef.of(site.system(), "1").once("a").ask(new Card.Spend(130)))
                    .hasMessage("30 cents are missing");
            assertThat(CardRef.all(site.system())).isEmpty();

            assertThat(CardRef.of(site.system(), "1").ask(new Card.Spend(10))).isEqualTo(90);
            site.crash(1);
            site.advance(Duration.ofSeconds(10));

            assertThatThrownBy(() -> CardRef.of(site.system(), "1").once("a").ask(new Card.Spend(130)))
                    .isInstanceOf(InsufficientFunds.class)
                    .hasMessage("30 cents are missing");
        });
    }

    @Test
    void aThrownRefusalRollsBackChangesAndEffects() {
        Simulation.run(1, new MemoryJournal(), simulation -> {
            var events = recordEvents(simulation.system());
            var till = TillRef.of(simulation.system(), "1");
            var witness = simulation.probe(String.class);
            var items = new ArrayList<String>();
            var sales = new ArrayList<Integer>();
            // Enough rounds for rollbacks from initial values, from whole collections and from their edits.
            for (int round = 0; round < 30; round++) {
                assertThatThrownBy(() -> till.ask(new Till.Spoil(witness)))
                        .isExactlyInstanceOf(IllegalArgumentException.class);
                items.add("item number " + round);
                sales.add(items.size());
                till.ask(new Till.Ring(items.getLast()));
            }
            simulation.advance(Duration.ofSeconds(5));

            var state = "30 item number 29 " + items + " [spare] {all=" + sales + "}";
            assertThat(till.ask(new Till.Show())).isEqualTo(state + ", handled 1");
            assertThat(events).hasSize(30).allMatch(SystemEvent.DeadLetter.class::isInstance);
            simulation.crash();
            assertThat(TillRef.of(simulation.system(), "1").ask(new Till.Show()))
                    .isEqualTo(state + ", handled 0");
        });
    }

    @Test
    void anActorThatIsNotDurableKeepsItsInstanceAsItIs() {
        Simulation.run(1, simulation -> {
            var jar = simulation.actor("jar", JarRef.spec());
            jar.send(new Jar.Grab());

            assertThatThrownBy(() -> jar.ask(new Jar.Grab())).hasMessage("2 cents are missing");
        });
    }

    @Test
    void aStubRefusesLikeTheActorItStandsFor() {
        var alone = Alone.with(CustomerContext.class);
        alone.answer(Card.Spend.class, order -> {
            throw new InsufficientFunds(1);
        });
        assertThatThrownBy(() -> alone.ref("card", CardRef.class).ask(new Card.Spend(1)))
                .isInstanceOf(InsufficientFunds.class);

        Simulation.run(1, simulation -> {
            var jar = simulation.fake("jar", JarRef.class).answer(Jar.Grab.class, order -> {
                throw new InsufficientFunds(1);
            });
            assertThatThrownBy(() -> jar.ref().ask(new Jar.Grab())).isInstanceOf(InsufficientFunds.class);
        });
    }

    @Test
    void aCustomStateIsLoadedAgainAndChecked() {
        Simulation.run(1, new MemoryJournal(), simulation -> {
            var clearing = simulation.actor("clearing", TallyRef.spec(true));
            var appending = simulation.actor("appending", TallyRef.spec(false));

            assertThatThrownBy(() -> clearing.ask(new Tally.Add("a", true))).isInstanceOf(InsufficientFunds.class);
            assertThatThrownBy(() -> appending.ask(new Tally.Add("a", true)))
                    .isInstanceOf(ActorFailedException.class)
                    .hasCauseInstanceOf(StateException.class);

            assertThat(clearing.ask(new Tally.Add("b", false))).containsExactly("b");
            assertThat(appending.ask(new Tally.Add("b", false))).containsExactly("b");
        });
    }

    @Test
    void aRefusedMessageWithoutACallerIsADeadLetterAtOnce() {
        Simulation.run(1, new MemoryJournal(), simulation -> {
            var events = recordEvents(simulation.system());
            var till = TillRef.of(simulation.system(), "1");

            till.send(new Till.Take(Way.THROW));
            till.send(new Till.TakeLater());
            simulation.advance(Duration.ofSeconds(3));

            assertThat(events)
                    .hasSize(4)
                    .allSatisfy(event -> assertThat(((SystemEvent.DeadLetter) event).reason())
                            .contains("7 cents are missing"));
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"FILE", "REPLICAS"})
    void aCallerGetsTheExceptionOfARefusedCall(Storage storage) {
        Site.run(storage, 1, site -> {
            CustomerRef.of(site.system(), "1").ask(new Customer.Shop());
            site.advance(Duration.ofSeconds(5));

            var expected = new ArrayList<>(List.of("limit 1000"));
            for (int each = 0; each < Way.values().length; each++) {
                expected.add("Refused[reason=7 cents are missing] 7 java.io.IOException: the drawer is stuck");
            }
            assertThat(CustomerRef.of(site.system(), "1").ask(new Customer.Results()))
                    .containsExactlyInAnyOrderElementsOf(expected);
        });
    }

    @Test
    void aRefusalFromAResultMethodIsAFailureAndItsResultSurvivesACrash() {
        Simulation.run(1, new MemoryJournal(), simulation -> {
            CustomerRef.of(simulation.system(), "1").ask(new Customer.Rethrow());
            simulation.advance(Duration.ofSeconds(1));
            simulation.crash();
            var events = recordEvents(simulation.system());
            simulation.advance(Duration.ofMinutes(2));

            assertThat(events)
                    .filteredOn(SystemEvent.ActorFailed.class::isInstance)
                    .hasSizeGreaterThan(1)
                    .allSatisfy(event -> assertThat(((SystemEvent.ActorFailed) event).cause())
                            .isInstanceOf(InsufficientFunds.class));
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"FILE", "REPLICAS"})
    void anUndeclaredExceptionFromAnotherFileKeepsItsClass(Storage storage) {
        Site.run(storage, 1, site -> {
            for (var node : nodes(site)) {
                assertThatThrownBy(() -> TillRef.of(node, "1").ask(new Till.Put(5000)))
                        .isInstanceOf(ActorFailedException.class)
                        .hasCauseExactlyInstanceOf(Funds.Overflow.class);
            }
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"FILE", "REPLICAS"})
    void aSagaAnswersWithTheRefusalForWhichItWasUndone(Storage storage) {
        Site.run(storage, 1, site -> {
            for (var each : Purchase.Flaw.values()) {
                PurchaseRef.of(site.system(), each.name()).ask(new Purchase.Buy(each));
            }
            // The first node waits for the end, and the others get the stored result.
            for (var node : nodes(site)) {
                for (int repetition = 0; repetition < 2; repetition++) {
                    assertIsRefusal(resultOf(node, Purchase.Flaw.DECLARED_BY_RECEIVER));
                    assertThat(resultOf(node, Purchase.Flaw.DECLARED_BY_SAGA))
                            .isExactlyInstanceOf(UnsupportedOperationException.class);
                    assertThat(resultOf(node, Purchase.Flaw.UNDECLARED))
                            .isInstanceOf(ActorFailedException.class)
                            .cause()
                            .isInstanceOf(SagaFailedException.class)
                            .hasCauseExactlyInstanceOf(Funds.Overflow.class);
                }
                assertIsRefusal(catchThrowable(
                        () -> PurchaseRef.of(node, "DECLARED_BY_RECEIVER").ask(new GetResult())));
            }
        });
    }

    private static Throwable resultOf(ActorSystem node, Purchase.Flaw flaw) {
        return catchThrowable(
                () -> PurchaseRef.of(node, flaw.name()).once("result").ask(new GetResult()));
    }
}
