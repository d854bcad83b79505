package dev.casty.tests.rules;

import static dev.casty.tests.rules.Teller.call;
import static dev.casty.tests.rules.Teller.deliver;
import static dev.casty.tests.rules.Teller.notesOf;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorStoppedException;
import dev.casty.cluster.ClusterScope;
import dev.casty.depth.Slow;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.tests.rules.Provider.Kind;
import dev.casty.tests.rules.Teller.Note;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Rules 3, 7, 8 and 15: what a deletion removes, and what survives it. */
@Slow
class DeletionRulesTest {
    @ParameterizedTest
    @EnumSource(names = "UNREPLICATED", mode = EnumSource.Mode.EXCLUDE)
    void aProcessedDeliveryNeverReachesTheNextIncarnation(Storage storage) {
        storage.run(app -> {
            app.script.reactions.put("clear", TellerContext::deleteState);
            deliver(app.teller("waiter"), app.teller("table"), "tea", "clear");
            app.advance(ofSeconds(1));
            app.crash();

            app.teller("table").ask(new Note("soup"), ofMinutes(1));
            app.advance(ofSeconds(20));

            assertThat(app.script.attempts).containsExactly("tea", "clear", "soup");
            assertThat(app.notesOf("table")).containsExactly("soup");
        });
    }

    @ParameterizedTest
    @EnumSource
    void closingAChannelDoesNotReviveItsDeletedReceiver(Storage storage) {
        storage.run(app -> {
            app.script.reactions.put("cancel", TellerContext::deleteState);
            deliver(app.teller("customer"), app.teller("subscription"), "cancel");

            app.advance(ofSeconds(30));

            assertThat(app.startsOf("subscription")).hasSize(1);
        });
    }

    @ParameterizedTest
    @EnumSource
    void aDeletedActorCanBeSpawnedWithOtherArguments(Storage storage) {
        storage.run(app -> {
            app.script.reactions.put("cancel", TellerContext::deleteState);
            for (int node = 0; node < 2; node++) {
                var name = "subscription-" + node;
                deliver(app.teller("customer"), app.teller(name), "cancel");
                app.advance(ofMillis(500));

                var successor = app.spawn(node, name, TellerRef.spec("second"));

                assertThat(successor.ask(new Teller.Label())).isEqualTo("second");
                assertThat(notesOf(successor)).isEmpty();
                assertThat(app.startsOf(name)).containsExactly("first", "second");
            }
        });
    }

    @ParameterizedTest
    @EnumSource
    void aDeletedActorsNameCanBeTakenByAnotherClass(Storage storage) {
        storage.run(app -> {
            app.script.reactions.put("cancel", TellerContext::deleteState);
            var names = List.of("a", "b", "c", "d");
            for (var name : names) {
                deliver(app.teller("customer"), app.teller(name), "cancel");
                app.advance(ofMillis(500));
            }
            app.advance(ofSeconds(25));
            app.crash();
            for (var name : names) {
                assertThat(app.spawn(1, name, VaultRef.spec()).ask(new Vault.Deposit(), ofMinutes(1)))
                        .isEqualTo(1);
            }

            app.advance(ofSeconds(25));

            assertThat(names)
                    .allMatch(name -> app.spawn(0, name, VaultRef.spec()).ask(new Vault.Deposit()) == 2);
            assertThat(app.script.attempts).hasSameSizeAs(names);
            assertThat(app.deadLetters()).isEmpty();
        });
    }

    @ParameterizedTest
    @EnumSource(names = "UNREPLICATED", mode = EnumSource.Mode.EXCLUDE)
    void aDeletedSendersDeliveriesSurviveACrash(Storage storage) {
        storage.run(app -> {
            app.script.failing.add("charge");
            app.script.reactions.put("called", TellerContext::deleteState);
            call(app.teller("cart"), app.provider("bank"), "charge", "receipt");
            app.crash();

            app.provider("bank");
            app.script.failing.clear();
            app.advance(ofSeconds(25));

            assertThat(app.script.calls).containsExactly("charge", "receipt");
            assertThat(app.startsOf("cart")).hasSize(1);
        });
    }

    @ParameterizedTest
    @EnumSource
    void aReplyToADeletedIncarnationIsADeadLetter(Storage storage) {
        storage.run(app -> {
            var reply = new CompletableFuture<Note>();
            app.script.stages.put("charge", reply);
            app.script.reactions.put("called", TellerContext::deleteState);
            call(app.teller("cart"), app.provider("bank"), Kind.ASYNC, "charge");
            app.advance(ofMillis(500));
            app.teller("cart").ask(new Note("next order"));

            reply.complete(new Note("paid"));
            app.advance(ofSeconds(15));

            assertThat(app.notesOf("cart")).containsExactly("next order");
            assertThat(app.deadLetters()).containsExactly(new Note("paid"));
        });
    }

    @ParameterizedTest
    @EnumSource
    void aSenderThatDeletesItsStateCallsOnlyOnce(Storage storage) {
        storage.run(app -> {
            app.script.reactions.put("called", TellerContext::deleteState);
            call(app.teller("cart"), app.provider("bank"), "charge", "receipt");

            app.advance(ofSeconds(25));

            assertThat(app.script.calls).containsExactly("charge", "receipt");
        });
    }

    @ParameterizedTest
    @EnumSource
    void aSenderThatStopsCallsOnlyOnce(Storage storage) {
        storage.run(app -> {
            app.script.reactions.put("called", TellerContext::stop);
            call(app.teller("cart"), app.provider("bank"), "charge", "receipt");

            app.advance(ofSeconds(25));

            assertThat(app.script.calls).containsExactly("charge", "receipt");
            assertThat(app.notesOf("cart")).containsExactly("re: charge", "re: receipt");
        });
    }

    @Test
    void aSlowCallIsNotRepeatedBecauseItsSenderWasDeleted() {
        Deployment.onOneNode((simulation, app) -> {
            app.script.stages.put("charge", new CompletableFuture<>());
            app.script.reactions.put("called", TellerContext::deleteState);
            call(app.teller("cart"), app.provider("bank"), Kind.ASYNC, "charge");

            app.advance(ofSeconds(50));

            assertThat(app.script.calls).containsExactly("charge");
        });
    }

    @Test
    void tombstonesExpireWithoutLeavingAKey() {
        Storage.ONE_NODE.run(app -> {
            app.script.reactions.put("delivered", TellerContext::deleteState);
            app.script.reactions.put("redeem", TellerContext::deleteState);
            deliver(app.teller("cart"), app.teller("voucher"), "redeem");
            app.advance(ofMinutes(1));
            assertThat(app.storedPaths()).singleElement().asString().endsWith("/voucher");

            app.advance(ofMinutes(10));

            assertThat(app.storedPaths()).isEmpty();
            assertThat(app.script.starts).hasSize(2);
        });
    }

    @ParameterizedTest
    @EnumSource(names = "ONE_NODE", mode = EnumSource.Mode.EXCLUDE)
    void aClusteredRefIsDeadOnceTheTombstoneHasExpired(Storage storage) {
        storage.run(app -> {
            app.script.reactions.put("redeem", TellerContext::deleteState);
            var voucher = app.teller("voucher");
            deliver(app.teller("cart"), voucher, "redeem");

            app.advance(ofMinutes(11));

            assertThatThrownBy(() -> notesOf(voucher)).isInstanceOf(ActorStoppedException.class);
            assertThat(app.startsOf("voucher")).hasSize(1);
        });
    }

    @Test
    void aDeletedChildsDeliveriesAreCompletedAfterACrash() {
        Deployment.onOneNode((simulation, app) -> {
            app.script.failing.add("charge");
            app.script.reactions.put("called", TellerContext::deleteState);
            var bank = app.provider("bank");
            app.script.run(
                    app.teller("shop"),
                    ctx -> ctx.actor("cart", TellerRef.spec("first"))
                            .send(new Teller.Call(bank, Kind.BLOCKING, List.of("charge"))));
            app.advance(ofSeconds(1));
            app.crash();

            app.script.failing.clear();
            app.advance(ofMinutes(2));

            assertThat(app.script.calls).containsExactly("charge");
            assertThat(app.startsOf("cart")).hasSize(1);
            assertThat(app.storedPaths()).doesNotContain("/shop/cart");
        });
    }

    @ParameterizedTest
    @EnumSource(names = "UNREPLICATED", mode = EnumSource.Mode.EXCLUDE)
    void aChildsReminderDoesNotReviveItsDeletedParent(Storage storage) {
        storage.run(app -> {
            spawnChildWithReminder(app, ofSeconds(5));
            app.script.run(app.teller("shop"), TellerContext::deleteState);
            app.crash();

            app.advance(ofSeconds(20));

            assertThat(app.startsOf("shop")).hasSize(1);
        });
    }

    @Test
    void aPassivatedChildDoesNotReviveItsDeletedParent() {
        Deployment.onOneNode((simulation, app) -> {
            spawnChildWithReminder(app, ofHours(1));
            simulation.restart();
            app.script.run(app.teller("shop"), TellerContext::deleteState);
            // A journal remembers only its most recent deletions.
            app.script.reactions.put("delete", TellerContext::deleteState);
            for (int i = 0; i < 1_001; i++) {
                var other = app.teller("other-" + i);
                other.send(new Note("write"));
                other.ask(new Note("delete"));
            }
            app.script.starts.clear();

            app.advance(ofMinutes(61));

            assertThat(app.startsOf("shop")).isEmpty();
        });
    }

    private static void spawnChildWithReminder(Deployment app, Duration delay) {
        app.script.reactions.put("remind", ctx -> ctx.remind("expire", delay, new Note("expire")));
        app.teller("shop").ask(new Note("open"));
        app.script.run(
                app.teller("shop"),
                ctx -> ctx.actor("cart", TellerRef.spec("first")).send(new Note("remind")));
        app.advance(ofSeconds(1));
    }

    @Test
    void anActorThatWasOnlyReadLeavesNothingAndItsRefKeepsWorking() {
        Deployment.onOneNode((simulation, app) -> {
            var cart = app.spawn(0, "cart", TellerRef.spec("first").passivateAfter(ofSeconds(1)));
            notesOf(cart);
            app.advance(ofSeconds(10));
            assertThat(app.storedPaths()).isEmpty();

            deliver(app.teller("shop"), cart, "tea");
            app.advance(ofSeconds(10));

            assertThat(notesOf(cart)).containsExactly("tea");
        });
    }

    @Test
    void aStoredRefReachesAPassivatedActorThatNeverWroteAnything() {
        Deployment.onOneNode((simulation, app) -> {
            var cart = app.spawn(0, "cart", TellerRef.spec("first").passivateAfter(ofSeconds(1)));
            app.advance(ofSeconds(10));
            app.script.run(
                    app.teller("shop"),
                    ctx -> ctx.remind("later", ofSeconds(30), new Teller.Deliver(cart, List.of("tea"))));
            app.advance(ofSeconds(10));
            app.crash();

            app.advance(ofMinutes(1));

            assertThat(app.script.attempts).containsExactly("tea");
        });
    }

    @Test
    void aStaleReplicaDoesNotReviveADeletedActor() {
        for (int stale = 0; stale < 3; stale++) {
            int away = stale;
            ClusterSimulation.run(1, 3, cluster -> {
                var app = Deployment.of(cluster, ClusterScope.replicas(3));
                var spec = TellerRef.spec("first").scope(ClusterScope.replicas(3));
                int dying = (away + 1) % 3;
                var client = cluster.node((away + 2) % 3);
                client.actor("customer", spec).ask(new Note("address"));
                cluster.kill(away);
                cluster.advance(ofSeconds(60));
                app.script.run(client.actor("customer", spec), TellerContext::deleteState);
                cluster.advance(ofSeconds(10));

                cluster.restart(away);
                cluster.fillDisk(away, true);
                cluster.advance(ofSeconds(30));
                cluster.kill(dying);
                cluster.fillDisk(away, false);
                cluster.advance(ofSeconds(30));
                cluster.restart(dying);

                assertThat(notesOf(client.actor("customer", spec))).isEmpty();
            });
        }
    }
}
