package dev.casty.tests.rules;

import static dev.casty.tests.rules.Teller.call;
import static dev.casty.tests.rules.Teller.deliver;
import static dev.casty.tests.rules.Teller.notesOf;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.SystemEvent;
import dev.casty.tests.rules.Provider.Kind;
import dev.casty.tests.rules.Teller.Note;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Rule 11: there is one retry policy. */
class RetryRulesTest {
    /** Enough for some of them to be on another node than their sender. */
    private static final List<String> PROVIDERS = List.of("a", "b", "c", "d");

    @ParameterizedTest
    @EnumSource
    void retrySettingsApplyWhereverTheReceiverRuns(Storage storage) {
        storage.run(app -> {
            for (var name : PROVIDERS) {
                app.script.failing.addAll(List.of("twice " + name, "timed " + name));
                for (var kind : List.of(Kind.TWICE, Kind.TIMED, Kind.ABORTING, Kind.REFUSING, Kind.BLOCKING)) {
                    call(
                            app.teller("shop"),
                            app.provider(name),
                            kind,
                            kind.name().toLowerCase(Locale.ROOT) + " " + name);
                }
            }

            app.advance(ofSeconds(10));
            assertThat(PROVIDERS)
                    .allSatisfy(name -> assertThat(Stream.of("twice", "timed", "aborting", "refusing", "blocking")
                                    .map(kind -> app.script.attemptsOf(kind + " " + name)))
                            .containsExactly(2, 3, 1, 1, 1));
            assertThat(app.deadLetters()).hasSize(4 * PROVIDERS.size());
        });
    }

    @Test
    void aThrownExceptionAndAFailedStageAreRetriedUntilTheOutageEnds() {
        Deployment.onOneNode((simulation, app) -> {
            app.script.failing.addAll(List.of("thrown", "stage"));
            call(app.teller("shop"), app.provider("a"), Kind.BLOCKING, "thrown");
            call(app.teller("shop"), app.provider("b"), Kind.ASYNC, "stage");
            app.advance(ofMinutes(2));

            app.script.failing.clear();
            app.advance(ofSeconds(26));

            assertThat(List.of(app.script.attemptsOf("thrown"), app.script.attemptsOf("stage")))
                    .allSatisfy(each -> assertThat(each).isBetween(10, 14));
            assertThat(app.notesOf("shop")).containsExactlyInAnyOrder("re: thrown", "re: stage");
        });
    }

    @ParameterizedTest
    @EnumSource
    void failingDeliveriesAreRetriedInOrderWithoutStoppingTheirReceiver(Storage storage) {
        storage.run(app -> {
            app.script.failing.addAll(List.of("bad", "worse"));
            var ledger = app.teller("ledger");
            deliver(app.teller("shop"), ledger, "first", "bad", "worse", "last");

            app.advance(ofSeconds(10));

            assertThat(notesOf(ledger)).containsExactly("first");
            assertThat(app.script.attemptsOf("bad")).isGreaterThan(3);
            app.script.failing.clear();
            app.advance(ofSeconds(30));

            assertThat(notesOf(ledger)).containsExactly("first", "bad", "worse", "last");
            assertThat(app.deadLetters()).isEmpty();
            assertThat(app.events(SystemEvent.ActorGaveUp.class)).isEmpty();
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"ONE_NODE", "REPLICAS"})
    void aFailingReplyHandlerDoesNotRepeatTheCall(Storage storage) {
        storage.run(app -> {
            app.script.failing.add("re: charge");
            call(app.teller("shop"), app.provider("bank"), "charge", "receipt");

            app.advance(ofSeconds(15));
            app.script.failing.clear();
            app.advance(ofSeconds(30));

            assertThat(app.script.calls).containsExactly("charge", "receipt");
            assertThat(app.script.attemptsOf("re: charge")).isGreaterThan(3);
            assertThat(app.notesOf("shop")).containsExactly("re: charge", "re: receipt");
        });
    }

    @Test
    void retrySettingsApplyToADurableReceiverAndToAReminder() {
        Deployment.onOneNode((simulation, app) -> {
            app.script.failing.addAll(List.of("delivery", "reminder"));
            var ledger = app.teller("ledger");
            app.script.run(app.teller("shop"), ctx -> {
                ctx.deliverTo(ledger).send(new Teller.Limited("delivery"));
                ctx.remind("due", ofSeconds(1), new Teller.Limited("reminder"));
            });

            app.advance(ofSeconds(30));

            assertThat(List.of(app.script.attemptsOf("delivery"), app.script.attemptsOf("reminder")))
                    .containsOnly(5);
            assertThat(app.deadLetters()).hasSize(2);
        });
    }

    @Test
    void aDurableReceiverThatRefusesIsRolledBackAndReportsADeadLetter() {
        Deployment.onOneNode((simulation, app) -> {
            app.script.reactions.put("unwanted", ctx -> ctx.refuse(new Provider.Declined()));
            deliver(app.teller("shop"), app.teller("ledger"), "unwanted");

            app.advance(ofSeconds(10));

            assertThat(app.notesOf("ledger")).isEmpty();
            assertThat(app.deadLetters()).containsExactly(new Note("unwanted"));
        });
    }

    @Test
    void aDurableReceiversStageIsRetriedOnlyIfItFailsBeforeTheCommit() {
        Deployment.onOneNode((simulation, app) -> {
            var late = new CompletableFuture<Note>();
            app.script.stages.put("early", CompletableFuture.failedFuture(new IOException()));
            app.script.stages.put("late", late);
            var ledger = app.teller("ledger");
            app.script.run(
                    app.teller("shop"),
                    ctx -> List.of("early", "late")
                            .forEach(text -> ctx.deliverTo(ledger).send(new Teller.Async(text))));
            app.advance(ofSeconds(5));

            app.script.stages.put("early", CompletableFuture.completedFuture(new Note("re: early")));
            app.advance(ofSeconds(30));
            late.completeExceptionally(new IOException());
            app.advance(ofSeconds(5));

            assertThat(app.script.attemptsOf("early")).isGreaterThan(3);
            assertThat(app.script.attemptsOf("late")).isOne();
            assertThat(notesOf(ledger)).containsExactly("early", "late");
            assertThat(app.events(SystemEvent.HookFailed.class)).hasSize(1);
        });
    }

    @Test
    void aReminderWithoutAHandlerInTheCurrentBehaviorIsRetried() {
        Deployment.onOneNode((simulation, app) -> {
            var vault = app.spawn(0, "vault", VaultRef.spec());
            vault.ask(new Vault.LockWithDepositDue());
            app.advance(ofMinutes(1));

            vault.ask(new Vault.Unlock());
            app.advance(ofMinutes(2));

            assertThat(vault.ask(new Vault.Deposit())).isEqualTo(2);
        });
    }
}
