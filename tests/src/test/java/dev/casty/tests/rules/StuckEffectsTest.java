package dev.casty.tests.rules;

import static dev.casty.tests.rules.Teller.call;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import dev.casty.SystemEvent;
import dev.casty.depth.CapturedLog;
import dev.casty.journal.JournalException;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.Receipt;
import dev.casty.telemetry.Figure;
import dev.casty.telemetry.StuckEffect;
import dev.casty.telemetry.SystemListener;
import dev.casty.testkit.Simulation;
import dev.casty.tests.rules.Provider.Kind;
import dev.casty.tests.rules.Teller.Note;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Rule 12: nothing is stuck silently. */
class StuckEffectsTest {
    private static List<StuckEffect> stuck(Deployment app) {
        return app.nodes().stream()
                .flatMap(node -> node.inspector().stuckEffects().stream())
                .toList();
    }

    private static double figure(Deployment app, String name) {
        return app.nodes().stream()
                .flatMap(node -> node.figures().stream())
                .filter(each -> each.measure().name().equals(name))
                .mapToDouble(Figure::value)
                .sum();
    }

    @ParameterizedTest
    @EnumSource
    void aStuckDeliveryIsReportedUntilItSucceeds(Storage storage) {
        storage.run(app -> {
            var heard = new ArrayList<StuckEffect>();
            app.nodes()
                    .forEach(node -> node.listen(new SystemListener() {
                        @Override
                        public void effectStuck(StuckEffect effect) {
                            heard.add(effect);
                        }
                    }));
            var published = new ArrayList<StuckEffect>();
            app.nodes()
                    .forEach(node -> node.events()
                            .subscribe(SystemEvent.EffectStuck.class, each -> published.add(each.effect())));
            app.script.failing.add("charge");
            call(app.teller("shop"), app.provider("bank"), "charge", "queued behind it");
            app.advance(ofSeconds(55));
            assertThat(stuck(app)).isEmpty();

            app.advance(ofSeconds(15));
            assertThat(List.of(heard, published, stuck(app)))
                    .allSatisfy(reports -> assertThat(reports).singleElement().satisfies(effect -> {
                        assertThat(effect.sender()).endsWith("/shop");
                        assertThat(effect.receiver()).endsWith("/bank");
                        assertThat(effect.message()).isEqualTo("Provider.Blocking");
                        assertThat(effect.attempts()).isGreaterThan(5);
                        assertThat(effect.lastCause()).contains("charge has failed");
                    }));
            assertThat(figure(app, "casty.effects.stuck")).isEqualTo(1);
            assertThat(figure(app, "casty.effects.oldest")).isBetween(60.0, 71.0);
            assertThat(app.nodes())
                    .allMatch(node -> node.health().ready())
                    .flatMap(node -> node.health().reasons())
                    .singleElement()
                    .asString()
                    .contains("warning: stuck");

            app.script.failing.clear();
            app.advance(ofSeconds(26));
            assertThat(stuck(app)).isEmpty();
            assertThat(app.nodes()).allMatch(node -> node.health().reasons().isEmpty());
        });
    }

    @Test
    void unansweredCallsFailingRemindersAndMissingReceiversAreStuckToo() {
        Deployment.onOneNode((simulation, app) -> {
            app.script.stages.put("charge", new CompletableFuture<>());
            app.script.failing.add("tick");
            call(app.teller("shop"), app.provider("bank"), Kind.ASYNC, "charge");
            app.script.run(app.teller("clock"), ctx -> ctx.remind("tick", ofSeconds(1), new Note("tick")));
            app.script.run(app.teller("parent"), ctx -> {
                var child = ctx.actor("child", ProviderRef.spec());
                ctx.stop(child);
                ctx.remind("later", ofSeconds(1), new Teller.Call(child, Kind.BLOCKING, List.of("too late")));
            });

            app.advance(ofMinutes(2));

            assertThat(stuck(app))
                    .extracting(StuckEffect::receiver)
                    .containsExactlyInAnyOrder("/bank", "/clock", "/parent/child");
        });
    }

    @Test
    void warningsAreLoggedAtGrowingIntervals() {
        Deployment.onOneNode((simulation, app) -> {
            app.script.failing.addAll(List.of("charge", "bad"));

            var warnings = warningsDuring(() -> {
                call(app.teller("stuck-shop"), app.provider("bank"), "charge");
                deliverLimited(app, "stuck-shop");
                app.advance(ofMinutes(8));
            });

            assertThat(warnings)
                    .filteredOn(line -> line.contains("from /stuck-shop to /bank has been stuck"))
                    .hasSize(3);
            assertThat(warnings)
                    .filteredOn(line -> line.contains("/stuck-shop keeps it as the dead letter"))
                    .hasSize(1);
        });
    }

    @Test
    void aDeadLetterIsLoggedEvenIfItsWriteIsNotConfirmed() {
        Deployment.onOneNode((simulation, app) -> {
            app.script.failing.add("bad");

            var warnings = warningsDuring(() -> {
                deliverLimited(app, "full-shop");
                // The fourth failure is the last one that writes anything before the dead letter.
                while (app.script.attemptsOf("bad") < 4) {
                    app.advance(ofMillis(10));
                }
                app.advance(ofMillis(20));
                simulation.fillDisk(true);
                app.advance(ofSeconds(10));
                simulation.fillDisk(false);
            });

            assertThat(warnings)
                    .anyMatch(line -> line.contains(": Teller.Limited for /ledger may have been dead-lettered"));
        });
    }

    @Test
    void actorsOfARemovedClassDoNotFloodTheLog() {
        var before = new MemoryJournal();
        Simulation.run(1, before, simulation -> {
            var script = new Script();
            simulation.provide(Script.class, script);
            for (int i = 0; i < 100; i++) {
                script.run(
                        simulation.actor("clock-" + i, TellerRef.spec("first")),
                        ctx -> ctx.remind("tick", ofSeconds(10), new Note("tick")));
            }
        });

        var warnings = warningsDuring(
                () -> Simulation.run(1, withUnknownClass(before), simulation -> simulation.advance(ofMinutes(1))));

        assertThat(warnings).filteredOn(line -> line.contains("Absent")).hasSizeBetween(1, 50);
    }

    /** Returns a copy of a journal in which the class {@link Teller} has another name of the same length. */
    private static MemoryJournal withUnknownClass(MemoryJournal original) {
        var copy = new MemoryJournal();
        var receipt = new Receipt() {
            @Override
            public void safe() {}

            @Override
            public void failed(JournalException cause) {
                throw cause;
            }
        };
        try (var from = original.open();
                var to = copy.open()) {
            for (var key : from.keys()) {
                long sequence = 0;
                for (var entry : from.read(key).entries()) {
                    var text = new String(entry.payload(), StandardCharsets.ISO_8859_1).replace("Teller", "Absent");
                    to.append(key, ++sequence, entry.kind(), text.getBytes(StandardCharsets.ISO_8859_1), receipt);
                }
            }
        }
        return copy;
    }

    private static List<String> warningsDuring(Runnable action) {
        return CapturedLog.during(Level.WARN, "dev.casty.events", action).messages();
    }

    private static void deliverLimited(Deployment app, String sender) {
        var ledger = app.teller("ledger");
        app.script.run(app.teller(sender), ctx -> ctx.deliverTo(ledger).send(new Teller.Limited("bad")));
    }
}
