package dev.casty.tests.rules;

import static dev.casty.tests.rules.Teller.call;
import static dev.casty.tests.rules.Teller.deliver;
import static dev.casty.tests.rules.Teller.notesOf;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.Mailbox;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.Consistency;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.tests.rules.Teller.Note;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Rules 2, 4, 5, 6 and 9: order, mailboxes, stashing, moves and restores. */
class ChannelRulesTest {
    @Test
    void twoRefsToOneReceiverShareAChannel() {
        Deployment.onOneNode((simulation, app) -> {
            var old = app.teller("account");
            simulation.system().stop(old);
            app.advance(ofSeconds(1));
            var current = app.teller("account");

            app.script.run(app.teller("bank"), ctx -> {
                ctx.deliverTo(old).send(new Note("deposit"));
                ctx.deliverTo(current).send(new Note("withdraw"));
            });
            app.advance(ofSeconds(10));

            assertThat(notesOf(current)).containsExactly("deposit", "withdraw");
        });
    }

    @ParameterizedTest
    @EnumSource
    void aBurstPassesThroughASmallMailboxInOrder(Mailbox.WhenFull whenFull) {
        Storage.ONE_NODE.run(app -> {
            var texts = IntStream.range(0, 100).mapToObj(Integer::toString).toArray(String[]::new);
            var ledger = app.spawn(0, "ledger", TellerRef.spec("first").mailbox(Mailbox.bounded(4, whenFull)));
            deliver(app.teller("shop"), ledger, texts);

            app.advance(ofMinutes(1));

            assertThat(notesOf(ledger)).containsExactly(texts);
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"ONE_NODE", "REPLICAS"})
    void actorsWithBlockingMailboxesCanDeliverToEachOther(Storage storage) {
        storage.run(app -> {
            var spec = TellerRef.spec("first").mailbox(Mailbox.bounded(1, Mailbox.WhenFull.BLOCK));
            var left = app.spawn(0, "left", spec);
            var right = app.spawn(0, "right", spec);
            var texts = IntStream.range(0, 20).mapToObj(Integer::toString).toList();

            left.send(new Teller.Deliver(right, texts));
            right.send(new Teller.Deliver(left, texts));
            app.advance(ofSeconds(20));

            assertThat(List.of(notesOf(left), notesOf(right))).containsOnly(texts);
        });
    }

    @ParameterizedTest
    @EnumSource(names = "UNREPLICATED", mode = EnumSource.Mode.EXCLUDE)
    void aStashedDeliveryAndReplySurviveACrashAndDoNotBlockTheChannel(Storage storage) {
        storage.run(app -> {
            app.script.reactions.put("ship", TellerContext::stash);
            app.script.reactions.put("re: charge", TellerContext::stash);
            deliver(app.teller("shop"), app.teller("order"), "ship", "paid");
            app.advance(ofSeconds(1));
            call(app.teller("order"), app.provider("bank"), "charge");
            app.advance(ofSeconds(1));
            assertThat(app.script.attempts).containsExactly("ship", "paid", "charge", "re: charge");
            app.script.attempts.clear();
            app.script.reactions.clear();

            app.crash();
            app.advance(ofSeconds(20));

            assertThat(app.script.attempts).containsExactly("ship", "re: charge");
        });
    }

    @Test
    void laterDeliveriesWaitWhileAnUnstashedOneIsRetried() {
        Deployment.onOneNode((simulation, app) -> {
            app.script.reactions.put("first", TellerContext::stash);
            var order = app.teller("order");
            deliver(app.teller("shop"), order, "first");
            app.advance(ofSeconds(1));
            app.script.reactions.clear();
            app.script.failing.add("first");
            app.script.run(order, TellerContext::unstashAll);
            app.advance(ofMillis(450));

            deliver(app.teller("shop"), order, "second");
            app.advance(ofMillis(100));
            app.script.failing.clear();
            app.advance(ofSeconds(5));

            assertThat(notesOf(order)).endsWith("first", "second");
        });
    }

    @Test
    void aSenderThatHasMovedStopsRetryingOnItsOldNode() {
        ClusterSimulation.run(1, 3, cluster -> {
            var app = Deployment.of(cluster, ClusterScope.replicas(3));
            var names =
                    IntStream.range(0, 12).mapToObj(each -> "customer-" + each).toList();
            for (var name : names) {
                app.script.failing.add(name + " old");
                call(app.teller(name), app.provider("crm"), name + " old");
            }
            cluster.advance(ofSeconds(15));
            cluster.provide(cluster.join(), Script.class, app.script);
            cluster.advance(ofSeconds(5));

            names.forEach(name -> call(app.teller(name), app.provider("crm"), name + " new"));
            app.script.failing.clear();
            cluster.advance(ofSeconds(30));

            assertThat(app.script.starts).as("some have moved").hasSizeGreaterThan(names.size());
            assertThat(names)
                    .allSatisfy(name -> assertThat(app.script.calls)
                            .filteredOn(each -> each.startsWith(name + " "))
                            .containsExactly(name + " old", name + " new"));
        });
    }

    @Test
    void aMergeKeepsTheDeliveriesOfBothVersions() {
        ClusterSimulation.run(1, 3, cluster -> {
            var app = Deployment.of(cluster, ClusterScope.replicas(3).consistency(Consistency.ONE));
            var spec = TellerRef.spec("first");
            app.script.failing.addAll(List.of("sale 0", "sale 1"));
            app.teller("shop").ask(new Note("open"));
            cluster.isolate(0);
            cluster.advance(ofSeconds(30));
            for (int node = 0; node < 2; node++) {
                var bank = cluster.node(node).actor("bank", ProviderRef.spec().scope(ClusterScope.cluster()));
                call(app.spawn(node, "shop", spec), bank, "sale " + node);
            }

            cluster.heal();
            cluster.advance(ofSeconds(40));
            app.script.failing.clear();
            cluster.advance(ofSeconds(30));

            assertThat(app.script.calls).contains("sale 0", "sale 1");
        });
    }

    @Test
    void aRestoredSenderKeepsPendingIdsAndIssuesNewOnes() {
        ClusterSimulation.runWithSharedJournal(1, 2, cluster -> {
            var app = Deployment.of(cluster, ClusterScope.cluster());
            app.script.failing.add("pending");
            call(app.teller("shop"), app.provider("bank"), "pending");
            cluster.keepSharedJournal();
            app.script.failing.clear();
            call(app.teller("shop"), app.provider("bank"), "lost");
            app.advance(ofSeconds(2));

            cluster.restoreSharedJournal();
            app.crash();
            call(app.teller("shop"), app.provider("bank"), "new");
            app.advance(ofSeconds(5));

            assertThat(app.script.calls).containsExactly("pending", "lost", "pending", "new");
            assertThat(app.script.callIds.get(2)).isEqualTo(app.script.callIds.get(0));
            assertThat(Set.copyOf(app.script.callIds)).hasSize(3);
        });
    }

    @Test
    void pendingDeliveriesResumeAfterTheClockWasSetBack() {
        Deployment.onOneNode((simulation, app) -> {
            app.script.failing.add("charge");
            call(app.teller("shop"), app.provider("bank"), "charge");
            app.advance(ofSeconds(2));
            simulation.setClock(ofHours(-1));
            app.crash();

            app.script.failing.clear();
            app.advance(ofSeconds(30));

            assertThat(app.script.calls).containsExactly("charge");
        });
    }

    @Test
    void aReceiverThatIsSpawnedAsNonDurableIsStillRetriedForeverAfterACrash() {
        Deployment.onOneNode((simulation, app) -> {
            app.script.failing.add("audit");
            var spec = TellerRef.spec("first").durable(false);
            deliver(app.teller("shop"), app.spawn(0, "audit", spec), "audit");
            app.advance(ofSeconds(5));
            assertThat(app.deadLetters()).isEmpty();

            app.crash();
            app.advance(ofMinutes(1));

            assertThat(app.deadLetters()).isEmpty();
        });
    }
}
