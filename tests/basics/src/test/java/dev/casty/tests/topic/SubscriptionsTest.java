package dev.casty.tests.topic;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.Cancellable;
import dev.casty.SystemEvent;
import dev.casty.depth.Seeds;
import dev.casty.journal.MemoryJournal;
import dev.casty.stream.EventPosition;
import dev.casty.testkit.Simulation;
import dev.casty.tests.puppet.Recorder;
import dev.casty.tests.shared.CounterRef;
import dev.casty.tests.shared.Figures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SubscriptionsTest {
    /** A ticker, and a viewer that has yet to subscribe. */
    private static final class Scene {
        final Simulation sim;
        final Viewer.Script script = new Viewer.Script();
        final TickerRef ticker;
        final ViewerRef viewer;
        Cancellable subscription = () -> {};

        Scene(Simulation sim) {
            this.sim = sim;
            ticker = TickerRef.of(sim.system(), "eur");
            viewer = sim.actor("viewer", ViewerRef.spec(script));
        }

        void subscribe(ViewerContext ctx) {
            subscription = ctx.subscribe(ticker, EventPosition.START);
        }

        void run(Consumer<ViewerContext> step) {
            viewer.send(new Viewer.Run(step));
            sim.advance(ofSeconds(1));
        }

        void publish(int count) {
            ticker.publish(count);
            sim.advance(ofSeconds(1));
        }

        double readers() {
            return Figures.sum(sim.system(), "casty.event.readers");
        }
    }

    private static void simulate(Consumer<Scene> test) {
        Seeds.forEach(8, seed -> Simulation.run(seed, new MemoryJournal(), sim -> test.accept(new Scene(sim))));
    }

    @Test
    void aSubscriberGetsEarlierAndLaterEventsExceptThoseThatItIgnores() {
        simulate(scene -> {
            scene.publish(2);
            scene.run(scene::subscribe);
            scene.ticker.makeNoise();
            scene.publish(2);

            assertThat(scene.script.prices).containsExactly(1, 2, 3, 4);
            assertThat(scene.readers()).isEqualTo(1);
            var report = scene.sim.await(scene.sim.system().inspector().actor(scene.viewer.path()));
            assertThat(report.orElseThrow().timers()).singleElement().asString().contains(scene.ticker.path());
        });
    }

    @Test
    void noEventFollowsACancellation() {
        simulate(scene -> {
            scene.script.onPrice = (cents, ctx) -> scene.subscription.cancel();
            scene.run(scene::subscribe);
            scene.publish(5);

            assertThat(scene.script.prices).containsExactly(1);
            assertThat(scene.script.ends).isEmpty();
            assertThat(scene.readers()).isZero();
        });
    }

    @Test
    void aRestartOrAStopEndsIt() {
        List<Consumer<ViewerContext>> endings = List.of(ViewerContext::stop, ctx -> {
            throw new IllegalStateException("unrelated");
        });
        endings.forEach(ending -> simulate(scene -> {
            scene.run(scene::subscribe);
            scene.publish(1);
            scene.run(ending);
            scene.publish(1);

            assertThat(scene.script.prices).containsExactly(1);
            assertThat(scene.readers()).isZero();
        }));
    }

    @Test
    void aSubscriptionOfARefusedTurnIsRolledBack() {
        simulate(scene -> {
            var chart = ChartRef.of(scene.sim.system(), "a");
            assertThatThrownBy(chart::subscribeAndRefuse).isInstanceOf(Viewer.Rejected.class);
            scene.publish(2);

            assertThat(chart.prices()).containsExactly(1, 2);
            assertThat(scene.readers()).isEqualTo(1);
        });
    }

    @Test
    void aRefusalSkipsTheEvent() {
        simulate(scene -> {
            scene.script.onPrice = (cents, ctx) -> {
                throw new Viewer.Rejected("not interested");
            };
            scene.run(scene::subscribe);
            scene.publish(3);

            assertThat(scene.script.prices).containsExactly(1, 2, 3);
        });
    }

    @Test
    void aFailingEventIsRetriedWithABackoffAndOneIdAndIsReported() {
        simulate(scene -> {
            var ids = new ArrayList<String>();
            scene.script.onStart = scene::subscribe;
            scene.script.onPrice = (cents, ctx) -> {
                ids.add(ctx.deliveryId().orElseThrow());
                throw new IllegalStateException("the service is down");
            };
            scene.publish(2);
            scene.sim.advance(ofMinutes(3));
            assertThat(ids).hasSizeBetween(3, 30).containsOnly(ids.getFirst());
            assertThat(scene.sim.system().health().reasons())
                    .singleElement()
                    .asString()
                    .contains("event 1 of");

            scene.script.onPrice = (cents, ctx) -> {};
            scene.sim.advance(ofMinutes(10));

            assertThat(scene.script.prices).endsWith(1, 1, 2);
            assertThat(scene.sim.system().health().reasons()).isEmpty();
        });
    }

    @Test
    void anEventWhoseCommitFailsIsRetriedWithABackoff() {
        simulate(scene -> {
            scene.publish(2);
            var restarts = new Recorder(scene.sim.system());
            scene.sim.fillDisk(true);
            var chart = ChartRef.of(scene.sim.system(), "a");
            chart.send().prices();
            scene.sim.advance(ofSeconds(100));
            assertThat(restarts.of(SystemEvent.ActorRestarted.class)).hasSizeBetween(3, 20);

            scene.sim.fillDisk(false);
            scene.sim.advance(ofSeconds(40));

            assertThat(chart.prices()).containsExactly(1, 2);
        });
    }

    @Test
    void aStashedEventHoldsBackLaterOnes() {
        simulate(scene -> {
            scene.script.onPrice = (cents, ctx) -> ctx.stash();
            scene.run(scene::subscribe);
            scene.publish(3);
            assertThat(scene.script.prices).containsExactly(1);

            scene.script.onPrice = (cents, ctx) -> {};
            scene.run(ViewerContext::unstashAll);

            assertThat(scene.script.prices).containsExactly(1, 1, 2, 3);
        });
    }

    @Test
    void anEventsHandlerMayOnlyReadWithItsAsks() {
        simulate(scene -> {
            var counter = CounterRef.of(scene.sim.system(), "events");
            var outcomes = new ArrayList<Object>();
            scene.script.onPrice = (cents, ctx) -> {
                outcomes.add(counter.count());
                outcomes.add(counter.add());
            };
            scene.run(scene::subscribe);
            scene.publish(1);

            assertThat(outcomes).containsExactly(0);
            assertThat(counter.count()).isZero();
        });
    }

    @Test
    void aSubscriberThatFallsBehindIsToldWhere() {
        simulate(scene -> {
            scene.publish(3 * Ticker.KEEP);
            scene.publish(1);
            scene.run(scene::subscribe);

            assertThat(scene.script.prices).isEmpty();
            assertThat(scene.script.ends).singleElement().satisfies(end -> {
                assertThat(end.emitter()).isEqualTo(scene.ticker.path());
                assertThat(end.position()).isEqualTo(EventPosition.START);
                assertThat(end.cause()).isPresent();
            });
            assertThat(scene.readers()).isZero();
        });
    }

    @Test
    void aSlowSubscriberQueuesOneEventAndSeesNoGap() {
        simulate(scene -> {
            scene.script.onPrice = (cents, ctx) -> ctx.stash();
            scene.run(scene::subscribe);
            for (int i = 0; i < 400; i++) {
                scene.publish(Ticker.KEEP / 2);
            }
            assertThat(scene.script.prices).containsExactly(1);

            scene.script.prices.clear();
            scene.script.onPrice = (cents, ctx) -> {};
            scene.run(ViewerContext::unstashAll);

            int count = scene.script.prices.size();
            assertThat(scene.script.prices)
                    .isEqualTo(IntStream.rangeClosed(1, count).boxed().toList());
            assertThat(scene.script.ends)
                    .singleElement()
                    .matches(end -> end.position().number() == count);
        });
    }

    @Test
    void itEndsWithoutACauseWhenTheEmitterDeletesItsState() {
        simulate(scene -> {
            scene.run(scene::subscribe);
            scene.publish(2);
            scene.ticker.delete();
            scene.sim.advance(ofSeconds(10));

            assertThat(scene.script.prices).containsExactly(1, 2);
            assertThat(scene.script.ends)
                    .singleElement()
                    .matches(end -> end.cause().isEmpty());
        });
    }

    @Test
    void aSubscriberOutlastsItsOwnAndTheEmittersIdleTime() {
        simulate(scene -> {
            var chart = ChartRef.of(scene.sim.system(), "a");
            chart.prices();
            scene.sim.advance(Duration.ofHours(1));
            scene.publish(2);

            assertThat(scene.readers()).isEqualTo(1);
            assertThat(chart.prices()).containsExactly(1, 2);
        });
    }

    @Test
    void aDurableSubscriberAppliesEachEventOnceThroughAnyCrash() {
        int commits = Simulation.crashAtEveryCommit(
                sim -> {
                    ChartRef.of(sim.system(), "a").prices();
                    for (int i = 0; i < 4; i++) {
                        TickerRef.of(sim.system(), "eur").send().publish(2);
                    }
                },
                ofSeconds(10),
                sim -> {
                    var chart = ChartRef.of(sim.system(), "a");
                    chart.prices();
                    sim.advance(ofSeconds(10));
                    int last = TickerRef.of(sim.system(), "eur").last();
                    assertThat(chart.prices())
                            .isEqualTo(IntStream.rangeClosed(1, last).boxed().toList());
                });

        assertThat(commits).isGreaterThan(1);
    }
}
