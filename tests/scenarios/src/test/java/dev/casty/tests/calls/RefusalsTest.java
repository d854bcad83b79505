package dev.casty.tests.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.Result;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnResult;
import dev.casty.annotation.Prefix;
import dev.casty.depth.Slow;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import dev.casty.tests.calls.Locker.Open;
import dev.casty.tests.calls.Locker.Refusal;
import dev.casty.tests.fixtures.Storage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that a message which a keyed actor refuses doesn't create that actor. */
@Slow
class RefusalsTest {
    @Actor
    @Durable
    @Keyed("visitor")
    @Prefix("Visitor")
    static final class Visitor {
        record Visit() {}

        record Results() {}

        List<String> results = new ArrayList<>();

        @On
        void visit(Visit order, VisitorContext ctx) {
            for (var each : List.of(Refusal.REFUSE, Refusal.ABORT, Refusal.KEEP_FAILING)) {
                ctx.call(LockerRef.of(ctx, each.name()), new Open(each), Duration.ofSeconds(3));
            }
            ctx.deliverTo(LockerRef.of(ctx, "delivery")).send(new Open(Refusal.REFUSE));
        }

        @OnResult(Locker.class)
        void opened(Open call, Result<String> result) {
            results.add(result.toString());
        }

        @On
        List<String> results(Results query) {
            return List.copyOf(results);
        }
    }

    private static void refuseEveryKindOfMessage(Site site) {
        VisitorRef.of(site.system()).ask(new Visitor.Visit());
        assertThatThrownBy(() -> LockerRef.of(site.system(), "id").once("a").ask(new Open(Refusal.REFUSE)))
                .hasRootCauseMessage("not rented");
        assertThatThrownBy(
                        () -> LockerRef.of(site.system(), "source").once("a", 1).ask(new Open(Refusal.REFUSE)))
                .hasRootCauseMessage("not rented");
        site.advance(Duration.ofSeconds(8));
        assertThat(VisitorRef.of(site.system()).ask(new Visitor.Results()))
                .containsExactly("Refused[reason=not rented]", "Refused[reason=not rented]", "Unknown[]");
    }

    @ParameterizedTest
    @EnumSource(names = {"FILE", "REPLICAS", "SHARED"})
    void aRefusalIsRememberedWithoutCreatingTheActor(Storage storage) {
        Site.run(storage, 1, site -> {
            refuseEveryKindOfMessage(site);
            assertThat(LockerRef.all(site.system())).isEmpty();

            LockerRef.of(site.system(), "id").ask(new Locker.Rent());
            LockerRef.of(site.system(), "ABORT").ask(new Locker.Rent());
            site.crash(1);
            site.advance(Duration.ofSeconds(10));

            assertThat(LockerRef.all(site.system())).hasSize(2);
            assertThatThrownBy(() -> LockerRef.of(site.system(), "id").once("a").ask(new Open(Refusal.REFUSE)))
                    .hasRootCauseMessage("not rented");
        });
    }

    @Test
    void nothingIsLeftOnceTheBookkeepingHasExpired() {
        var journal = new MemoryJournal();
        Simulation.run(1, journal, simulation -> {
            refuseEveryKindOfMessage(new Site.Single(simulation));
            simulation.advance(Duration.ofMinutes(15));
        });

        try (var open = journal.open()) {
            assertThat(open.keys()).containsExactly("/visitor");
        }
    }

    @Test
    void aRefusingHandlerThatChangesAFieldDoesNotCreateTheActorEither() {
        Simulation.run(1, new MemoryJournal(), simulation -> {
            var locker = LockerRef.of(simulation.system(), "7");
            assertThatThrownBy(() -> locker.once("a").ask(new Open(Refusal.REFUSE_AND_COUNT)))
                    .hasRootCauseMessage("not rented");

            assertThat(LockerRef.find(simulation.system(), "7")).isEmpty();
        });
    }

    @Test
    void anActorIsFoundIfAnEarlierVersionLeftItsClassOutOfTheFirstEntry() {
        var source = new MemoryJournal();
        Simulation.run(1, source, each -> LockerRef.of(each.system(), "7").ask(new Locker.Rent()));
        var journal = new MemoryJournal();
        try (var from = source.open();
                var to = journal.open()) {
            byte[] emptyMap = {(byte) 0x80};
            StoredForms.append(to, "/locker-7", 1, emptyMap);
            StoredForms.append(
                    to,
                    "/locker-7",
                    2,
                    from.read("/locker-7").entries().getFirst().payload());
        }

        Simulation.run(
                1, journal, each -> assertThat(LockerRef.all(each.system())).hasSize(1));
    }

    @Test
    void aHandlerSeesTheIdOfItsRequest() {
        Simulation.run(1, new MemoryJournal(), simulation -> {
            var locker = LockerRef.of(simulation.system(), "7");
            var open = new Open(Refusal.REFUSE);
            locker.ask(new Locker.Rent());

            assertThat(List.of(locker.once("a").ask(open), locker.once("b", 3).ask(open), locker.ask(open)))
                    .containsExactly("a", "b:3", "no id");
        });
    }
}
