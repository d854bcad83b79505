package dev.casty.tests.rules;

import static dev.casty.tests.rules.Teller.call;
import static dev.casty.tests.rules.Teller.deliver;
import static dev.casty.tests.rules.Teller.notesOf;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSpec;
import dev.casty.ActorSystem;
import dev.casty.Supervision;
import dev.casty.journal.MemoryJournal;
import dev.casty.tests.rules.Teller.Note;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Rules 13 and 14: reminders, clocks and reactivation. */
class ReminderRulesTest {
    private static final Note TICK = new Note("tick");
    private static final ActorSpec<TellerRef> PASSIVATING =
            TellerRef.spec("first").passivateAfter(ofSeconds(1));

    @ParameterizedTest
    @EnumSource(names = "UNREPLICATED", mode = EnumSource.Mode.EXCLUDE)
    void aRepeatingReminderFromTheStartHookKeepsItsPhase(Storage storage) {
        storage.run(app -> {
            app.script.onStart = ctx -> ctx.remindEvery("tick", ofSeconds(5), TICK);
            notesOf(app.spawn(0, "clock", PASSIVATING));

            app.advance(ofSeconds(17));

            assertThat(app.script.attemptsOf("tick")).isEqualTo(3);
            assertThat(app.script.starts).hasSize(4);
        });
    }

    @Test
    void aDueReminderFiresAlthoughTheStartHookSetsItAgain() {
        Deployment.onOneNode((simulation, app) -> {
            app.script.onStart = ctx -> ctx.remind("tick", ofSeconds(5), TICK);
            app.spawn(0, "clock", PASSIVATING);

            app.advance(ofSeconds(17));

            assertThat(app.script.attemptsOf("tick")).isEqualTo(3);
        });
    }

    @ParameterizedTest
    @EnumSource(names = "UNREPLICATED", mode = EnumSource.Mode.EXCLUDE)
    void aReminderIsPunctualAfterADelivery(Storage storage) {
        storage.run(app -> {
            deliver(app.teller("auction"), app.teller("ledger"), "bid");
            app.script.run(app.teller("auction"), ctx -> ctx.remind("end", ofSeconds(12), TICK));

            app.advance(ofMillis(11_800));
            assertThat(app.script.attemptsOf("tick")).isZero();
            app.advance(ofMillis(300));
            assertThat(app.script.attemptsOf("tick")).isEqualTo(1);
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"ONE_NODE", "REPLICAS"})
    void aHandlerSeesWhichRemindersAreSetAndItsScheduledTime(Storage storage) {
        storage.run(app -> {
            var seen = new ArrayList<Object>();
            var due = app.nodes().getFirst().clock().instant().plusSeconds(3).truncatedTo(ChronoUnit.SECONDS);
            app.script.reactions.put("tick", ctx -> seen.addAll(List.of(ctx.hasReminder("once"), ctx.reminderTime())));

            app.script.run(app.teller("clock"), ctx -> {
                ctx.remind("once", due, TICK);
                seen.addAll(List.of(ctx.hasReminder("once"), ctx.hasReminder("other"), ctx.reminderTime()));
            });
            app.advance(ofSeconds(4));

            assertThat(seen).containsExactly(true, false, Optional.empty(), false, Optional.of(due));
        });
    }

    @Test
    void missedTicksAreAllDeliveredAndTakeTurnsWithTheMailbox() {
        Deployment.onOneNode((simulation, app) -> {
            var clock = app.teller("clock");
            app.script.run(clock, ctx -> ctx.remindEvery("tick", ofMinutes(1), TICK));
            app.script.reactions.put("tick", ctx -> {
                if (app.script.attemptsOf("tick") == 1) {
                    ctx.self().send(new Note("message"));
                }
            });

            simulation.setClock(ofMinutes(100));
            app.advance(ofSeconds(30));

            assertThat(app.script.attemptsOf("tick")).isEqualTo(100);
            assertThat(app.script.attempts.indexOf("message")).isBetween(1, 2);
        });
    }

    @Test
    void aHandlerCanSkipMissedTicks() {
        Deployment.onOneNode((simulation, app) -> {
            var skipped = new ArrayList<Long>();
            app.script.reactions.put("tick", ctx -> skipped.add(ctx.skipMissedTicks()));
            app.script.run(app.teller("clock"), ctx -> ctx.remindEvery("tick", ofMinutes(1), TICK));

            simulation.setClock(ofMinutes(100));
            app.advance(ofSeconds(70));

            assertThat(skipped).containsExactly(99L, 0L);
        });
    }

    @ParameterizedTest
    @EnumSource
    void aRepeatingReminderRecoversWhenTheClockIsCorrected(Storage storage) {
        storage.run(app -> {
            app.script.run(app.spawn(0, "clock", PASSIVATING), ctx -> ctx.remindEvery("tick", ofMinutes(1), TICK));
            app.setClock(ofHours(1));
            app.advance(ofSeconds(30));
            app.script.attempts.clear();

            app.setClock(ofHours(-1));
            app.advance(ofMinutes(5));

            assertThat(app.script.attemptsOf("tick")).isEqualTo(5);
        });
    }

    @Test
    void aSmallStepBackRepeatsNoTick() {
        Deployment.onOneNode((simulation, app) -> {
            app.script.run(app.spawn(0, "clock", PASSIVATING), ctx -> ctx.remindEvery("tick", ofHours(1), TICK));
            app.advance(ofMinutes(61));

            simulation.setClock(ofMinutes(-30));
            app.advance(ofMinutes(80));

            assertThat(app.script.attemptsOf("tick")).isEqualTo(1);
        });
    }

    @Test
    void aReminderThatFallsDueWhileItIsWrittenFires() {
        Deployment.onOneNode((simulation, app) -> {
            simulation.slowDisk(ofSeconds(2), ofSeconds(2));
            app.script.run(app.teller("clock"), ctx -> ctx.remind("tick", ofSeconds(1), TICK));

            app.advance(ofSeconds(10));

            assertThat(app.script.attemptsOf("tick")).isEqualTo(1);
        });
    }

    @ParameterizedTest
    @EnumSource(names = "UNREPLICATED", mode = EnumSource.Mode.EXCLUDE)
    void aPassivatingActorsReminderIsPunctualAfterARetriedCall(Storage storage) {
        storage.run(app -> {
            var bank = app.provider("bank");
            app.script.failing.add("charge");
            app.script.reactions.put("re: charge", ctx -> ctx.remind("tick", ofSeconds(3), TICK));
            app.script.run(
                    app.spawn(0, "shop", PASSIVATING),
                    ctx -> ctx.deliverTo(bank).send(new Provider.Blocking("charge")));
            app.advance(ofSeconds(1));
            app.script.failing.clear();

            app.advance(ofSeconds(4));

            assertThat(app.script.attemptsOf("tick")).isEqualTo(1);
        });
    }

    @Test
    void extremeTimesAreAccepted() {
        Deployment.onOneNode((simulation, app) -> {
            app.script.run(app.teller("clock"), ctx -> {
                ctx.remind("past", Instant.MIN, TICK);
                ctx.remind("future", Instant.MAX, new Note("never"));
                ctx.remindEvery("rare", ofDays(365_000), new Note("never"));
            });
            app.advance(ofSeconds(1));
            assertThat(app.script.attempts).containsExactly("tick");

            simulation.setClock(ofDays(200 * 365));
            app.advance(ofSeconds(30));
            assertThat(app.script.attempts).containsExactly("tick");
        });
    }

    @Test
    void failingRemindersBlockNeitherTheActorNorAHealthyReminder() {
        Deployment.onOneNode((simulation, app) -> {
            app.script.failing.add("bad");
            var clock = app.teller("clock");
            app.script.run(clock, ctx -> {
                IntStream.range(0, 4).forEach(each -> ctx.remind("bad " + each, ofSeconds(1), new Note("bad")));
                ctx.remind("healthy", ofSeconds(2), TICK);
            });

            app.advance(ofMinutes(1));

            assertThat(notesOf(clock)).containsExactly("tick");
            assertThat(app.script.attemptsOf("bad")).isEqualTo(8);
        });
    }

    @Test
    void neitherPassivationNorAStopResetsAFailingRemindersBackoff() {
        Deployment.onOneNode((simulation, app) -> {
            for (var name : List.of("restarting", "stopping")) {
                app.script.failing.add(name);
                var spec = name.equals("stopping") ? PASSIVATING.supervision(Supervision.stop()) : PASSIVATING;
                app.script.run(app.spawn(0, name, spec), ctx -> ctx.remind("bad", ofSeconds(5), new Note(name)));
            }

            app.advance(ofMinutes(10));

            assertThat(List.of(app.script.attemptsOf("restarting"), app.script.attemptsOf("stopping")))
                    .containsOnly(5);
        });
    }

    @Test
    void aNewIncarnationDoesNotInheritAFailingRemindersBackoff() {
        Deployment.onOneNode((simulation, app) -> {
            app.script.onStart = ctx -> ctx.remindEvery("tick", ofSeconds(5), TICK);
            app.script.failing.add("tick");
            var clock = app.teller("clock");
            app.advance(ofMinutes(5));
            app.script.run(clock, TellerContext::deleteState);
            app.script.failing.clear();

            var successor = app.teller("clock");
            app.advance(ofSeconds(6));

            assertThat(notesOf(successor)).containsExactly("tick");
        });
    }

    @Test
    void aFullDiskMakesAReminderBackOff() {
        Deployment.onOneNode((simulation, app) -> {
            app.script.run(app.teller("clock"), ctx -> ctx.remind("tick", ofSeconds(1), TICK));
            simulation.fillDisk(true);
            app.advance(ofMinutes(5));
            assertThat(app.script.attemptsOf("tick")).isLessThan(30);

            simulation.fillDisk(false);
            app.advance(ofMinutes(1));
            assertThat(app.notesOf("clock")).containsExactly("tick");
        });
    }

    @Test
    void aMissingChildsReminderRarelyReactivatesItsParent() {
        Deployment.onOneNode((simulation, app) -> {
            app.script.reactions.put("remind", ctx -> ctx.remind("tick", ofSeconds(30), TICK));
            app.script.run(
                    app.spawn(0, "shop", PASSIVATING),
                    ctx -> ctx.actor("cart", TellerRef.spec("first")).send(new Note("remind")));
            app.advance(ofSeconds(1));
            app.crash();
            app.advance(ofMinutes(30));
            assertThat(app.startsOf("shop")).hasSizeLessThan(20);

            app.script.run(app.spawn(0, "shop", PASSIVATING), ctx -> ctx.actor("cart", TellerRef.spec("first")));
            app.advance(ofSeconds(1));
            assertThat(app.script.attemptsOf("tick")).isEqualTo(1);
        });
    }

    @ParameterizedTest
    @EnumSource(names = "UNREPLICATED", mode = EnumSource.Mode.EXCLUDE)
    void aSpawnsArgumentsReplaceThoseOfAReactivation(Storage storage) {
        storage.run(app -> {
            app.script.run(app.teller("mailer"), ctx -> ctx.remind("tick", ofSeconds(2), TICK));
            app.crash();
            app.advance(ofSeconds(15));
            assertThat(app.script.attempts).containsExactly("tick");

            var mailer = app.spawn(0, "mailer", TellerRef.spec("second"));

            assertThat(mailer.ask(new Teller.Label())).isEqualTo("second");
            assertThat(notesOf(mailer)).containsExactly("tick");
        });
    }

    @Test
    void heldBackgroundWorkStartsWhenTheApplicationReleasesIt() {
        var script = new Script();
        var journal = new MemoryJournal();
        var builder = ActorSystem.builder()
                .askTimeout(ofMinutes(1))
                .journal(journal)
                .provide(Script.class, script)
                .holdBackgroundWork();
        script.failing.add("charge");
        try (var system = builder.build()) {
            var shop = system.actor("shop", TellerRef.spec("first"));
            call(shop, system.actor("bank", ProviderRef.spec()), "charge");
            script.run(shop, ctx -> ctx.remind("tick", Duration.ZERO, TICK));
        }
        script.failing.clear();

        try (var system = builder.build()) {
            system.actor("bank", ProviderRef.spec());
            var shop = system.actor("shop", TellerRef.spec("first"));
            await().pollInterval(ofMillis(20))
                    .during(ofMillis(200))
                    .until(() -> notesOf(shop).isEmpty() && script.calls.isEmpty());

            system.startBackgroundWork();

            await().atMost(ofMinutes(1))
                    .untilAsserted(() -> assertThat(notesOf(shop)).containsExactlyInAnyOrder("tick", "re: charge"));
        }
    }
}
