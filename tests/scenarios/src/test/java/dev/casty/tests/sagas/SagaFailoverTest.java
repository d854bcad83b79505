package dev.casty.tests.sagas;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.saga.Cancel;
import dev.casty.saga.GetStatus;
import dev.casty.saga.SagaStatus;
import dev.casty.saga.StepInterceptor;
import dev.casty.testkit.ClusterSimulation;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Slow
class SagaFailoverTest {
    private static final int NODES = 3;
    private static final List<String> CITIES = List.of("Rome", "no flight", "no hotel", "no car");

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void allLegsAreBookedOrNoneAndNoMoneyIsLostThroughFailovers(boolean isShared) {
        Seeds.forEach(Depth.of(2, 2, 1_000), seed -> {
            if (isShared) {
                ClusterSimulation.runWithSharedJournal(seed, NODES, SagaFailoverTest::run);
            } else {
                ClusterSimulation.run(seed, NODES, SagaFailoverTest::run);
            }
        });
    }

    private static void run(ClusterSimulation sim) {
        var agencies = new Agencies();
        var chance = sim.chance();
        StepInterceptor flaky = (id, isUndo) -> {
            if (chance.upTo(3) == 0) {
                throw new IOException("no route to the agency");
            }
        };
        IntStream.range(0, NODES)
                .forEach(node ->
                        sim.provide(node, Agencies.class, agencies).provide(node, StepInterceptor.class, flaky));
        int sagas = 8;
        for (int saga = 0; saga < sagas; saga++) {
            var node = sim.node(chance.upTo(NODES - 1));
            TourRef.of(node, "" + saga)
                    .once("start")
                    .ask(new Tour.Plan(CITIES.get(saga % CITIES.size())), Duration.ofMinutes(2));
            var remittance = RemittanceRef.of(node, "" + saga);
            remittance.once("start").ask(new Remittance.Order("a", List.of("b", "c"), 100), Duration.ofMinutes(2));
            remittance.send(chance.sometimes() ? new Remittance.Approve("a") : new Remittance.Approve("boss"));
            sim.advance(chance.upTo(Duration.ofMillis(10)));
            disturb(sim, chance.upTo(NODES - 1));
            RemittanceRef.of(sim.node(0), "" + chance.upTo(saga)).send(new Cancel("at random"));
        }
        sim.advance(Duration.ofHours(9));

        for (int saga = 0; saga < sagas; saga++) {
            assertThat(TourRef.of(sim.node(0), "" + saga).ask(new GetStatus()).hasEnded())
                    .isTrue();
            assertThat(agencies.legsOf("" + saga)).isEqualTo(saga % CITIES.size() == 0 ? 3 : 0);
        }
        long completed = IntStream.range(0, sagas)
                .mapToObj(saga -> RemittanceRef.of(sim.node(1), "" + saga).ask(new GetStatus()))
                .peek(each -> assertThat(each.hasEnded()).isTrue())
                .filter(each -> each.phase() == SagaStatus.Phase.COMPLETED)
                .count();
        assertThat(Stream.of("a", "b", "c")
                        .map(each -> PurseRef.of(sim.node(2), each).ask(new Purse.Change(0))))
                .containsExactly(1_000 - 200 * completed, 1_000 + 100 * completed, 1_000 + 100 * completed);
    }

    private static void disturb(ClusterSimulation sim, int node) {
        switch (sim.chance().upTo(3)) {
            case 0 -> {
                sim.kill(node);
                sim.advance(sim.chance().upTo(Duration.ofSeconds(20)));
                sim.restart(node);
            }
            case 1 -> {
                sim.isolate(node);
                sim.advance(sim.chance().upTo(Duration.ofSeconds(4)));
                sim.heal();
            }
            case 2 -> {
                sim.leave(node);
                sim.restart(node);
            }
            default -> {}
        }
        sim.advance(Duration.ofSeconds(2));
    }
}
