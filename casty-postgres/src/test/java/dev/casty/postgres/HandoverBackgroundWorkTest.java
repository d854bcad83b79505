package dev.casty.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import dev.casty.depth.Slow;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** While two instances overlap, each piece of background work runs in one of them. */
@Slow
class HandoverBackgroundWorkTest {
    private static final int ALL = 1_000;
    private static final String INSTANCE_ROWS = "id BETWEEN -2147483647 AND -1073741824";

    private final Sql sql = new Sql();
    private final Newsletter.World world = Newsletter.world(sql.schema());

    private ActorSystem.Builder instance(String name) {
        return ActorSystem.builder()
                .name(name)
                .journal(sql.journal().handover(true))
                .askTimeout(Eventually.LIMIT);
    }

    private ActorSystem start(String name) {
        var system = instance(name).build();
        awaitInCharge(system);
        return system;
    }

    /** The other instance has read the announcement by the time it passes the lease on. */
    private void awaitInCharge(ActorSystem system) {
        Eventually.holds(
                () -> assertThat(sql.run("SELECT id FROM $.casty_writer WHERE session = 0 AND " + INSTANCE_ROWS))
                        .isEmpty());
        PurseRef.of(system, 0).ask(new Purse.Credit(1));
    }

    private NewsletterRef newsletter(ActorSystem system, int number) {
        return NewsletterRef.of(system, sql.schema(), number);
    }

    private void awaitLog(String... lines) {
        Eventually.holds(() -> assertThat(world.log).containsExactly(lines));
    }

    @Test
    void theNewInstanceContinuesABacklogAndRepeatsOnlyTheMessageInFlight() {
        try (var old = start("old")) {
            newsletter(old, 1).ask(new Newsletter.Publish(1, 3));
            awaitLog("old 1");
            newsletter(old, 2).ask(new Newsletter.Publish(4, 4));

            try (var next = start("new")) {
                world.replies.release(ALL);
                newsletter(next, 1).ask(new Newsletter.Publish(5, 5));
                Eventually.holds(() -> assertThat(world.log).contains("new 4", "new 5"));
            }
        }

        assertThat(world.log).containsExactlyInAnyOrder("old 1", "new 1", "new 2", "new 3", "new 4", "new 5");
    }

    @Test
    @SuppressWarnings("try") // the new instance gets no request
    void theNewInstanceDoesTheWorkThatTheOldOnesRequestsCause() {
        world.replies.release(ALL);
        try (var old = start("old");
                var next = start("new")) {
            newsletter(old, 1).ask(new Newsletter.Publish(1, 1));
            awaitLog("new 1");
            newsletter(old, 2).ask(new Newsletter.Schedule(2));
            awaitLog("new 1", "new reminds 2");
        }
    }

    @Test
    void aSlowDeliveryIsNotRepeatedWhenTheOtherInstanceChangesItsSender() {
        try (var old = start("old");
                var next = start("new")) {
            newsletter(next, 1).ask(new Newsletter.Publish(1, 2));
            awaitLog("new 1");

            for (var each : List.of(old, next, old, next)) {
                newsletter(each, 1).ask(new Newsletter.Edit());
            }
            world.replies.release(ALL);

            awaitLog("new 1", "new 2");
        }
    }

    @Test
    void theOldInstanceStaysInChargeUntilTheNewOneStartsBackgroundWorkAndAfterItHasStopped() {
        try (var old = start("old")) {
            try (var next = instance("new").holdBackgroundWork().build()) {
                newsletter(old, 1).ask(new Newsletter.Schedule(1));
                newsletter(next, 2).ask(new Newsletter.Edit());
                awaitLog("old reminds 1");

                next.startBackgroundWork();
                awaitInCharge(next);
                newsletter(old, 1).ask(new Newsletter.Schedule(2));
                awaitLog("old reminds 1", "new reminds 2");
            }
            newsletter(old, 1).ask(new Newsletter.Schedule(3));
            awaitLog("old reminds 1", "new reminds 2", "old reminds 3");
        }
    }

    @Test
    void theOldInstanceTakesTheWorkBackAsSoonAsTheNewOneBeginsToClose() {
        try (var old = start("old");
                var next = instance("new").shutdownTimeout(Duration.ofHours(1)).build()) {
            awaitInCharge(next);
            NewsletterMailerRef.of(next, sql.schema()).send(new Newsletter.Mail(1));
            awaitLog("new 1");
            Thread.ofVirtual().start(next::close);
            try {
                Eventually.holds(() -> assertThat(
                                sql.run("SELECT id FROM $.casty_writer WHERE session = 1 AND " + INSTANCE_ROWS))
                        .hasSize(1));
                newsletter(old, 1).ask(new Newsletter.Schedule(2));
                awaitLog("new 1", "old reminds 2");
            } finally {
                world.replies.release();
            }
        }
    }

    @Test
    void theOldInstanceKeepsTheWorkOfAClassThatTheNewOneLacks() {
        try (var old = start("old");
                var next = instance("new").holdBackgroundWork().build()) {
            sql.run("UPDATE $.casty_writer SET name = replace(name, 'Newsletter', 'Other') WHERE session = 0 AND "
                    + INSTANCE_ROWS);
            next.startBackgroundWork();
            awaitInCharge(next);

            newsletter(old, 1).ask(new Newsletter.Schedule(1));
            PurseRef.of(next, 1).ask(new Purse.CreditLater(7));

            awaitLog("old reminds 1");
            Eventually.holds(() ->
                    assertThat(PurseRef.of(next, 1).ask(new Purse.Balance())).isEqualTo(7));
        }
    }

    @Test
    void anActorThatOneInstanceHasDeletedAndTheOtherRecreatedFiresItsReminder() {
        try (var old = start("old");
                var next = start("new")) {
            newsletter(next, 1).ask(new Newsletter.Publish(1, 2));
            newsletter(next, 1).ask(new Newsletter.Close());
            world.replies.release();
            awaitLog("new 1", "new 2"); // a dormant activation has sent the second

            newsletter(old, 1).ask(new Newsletter.Schedule(3));

            awaitLog("new 1", "new 2", "new reminds 3");
            world.replies.release(ALL);
        }
    }

    @Test
    void aPendingDeliveryDoesNotBringBackAnActorThatTheOtherInstanceHasDeleted() {
        try (var old = start("old");
                var next = start("new")) {
            newsletter(next, 1).ask(new Newsletter.Publish(1, 2));
            awaitLog("new 1");

            newsletter(old, 1).ask(new Newsletter.Close());
            world.replies.release(ALL);

            awaitLog("new 1", "new 2");
            assertThat(world.starts).as("one start in each instance").hasValue(2);
        }
    }

    @Test
    void anUnchangedActorKeepsItsTimer() {
        try (var old = start("old");
                var next = start("new")) {
            newsletter(old, 1).ask(new Newsletter.StartTicking());

            newsletter(next, 2).ask(new Newsletter.Edit());

            int before = newsletter(old, 1).ask(new Newsletter.Ticks());
            Eventually.holds(() ->
                    assertThat(newsletter(old, 1).ask(new Newsletter.Ticks())).isGreaterThan(before + 1));
        }
    }

    @Test
    void anActorKeepsItsInstanceWhenTheOtherInstanceHasOnlyDoneItsBackgroundWork() {
        world.replies.release(ALL);
        try (var old = start("old");
                var next = start("new")) {
            for (int round = 1; round <= 6; round++) {
                var mail = "new " + round;
                newsletter(old, 1).ask(new Newsletter.Edit());
                newsletter(old, 1).ask(new Newsletter.Count());
                newsletter(old, 1).ask(new Newsletter.Publish(round, round));
                Eventually.holds(() -> assertThat(world.log).contains(mail));
                Eventually.holds(() -> assertThat(sql.value("SELECT count(wake_at) FROM $.casty_actor"))
                        .isEqualTo("0"));

                assertThat(newsletter(old, 1).ask(new Newsletter.Ticks())).isEqualTo(round);
            }
            assertThat(newsletter(next, 1).ask(new Newsletter.Edit())).isEqualTo(7);
            assertThat(newsletter(old, 1).ask(new Newsletter.Edit())).isEqualTo(8);
        }
        assertThat(world.log).hasSize(6);
    }

    @Test
    void anActorWhoseStartOutlastsEveryTenureStillHandlesItsMessage() {
        try (var old = start("old");
                var next = start("new")) {
            world.onStart = () -> {
                CompletableFuture.runAsync(() -> List.of(old, next, old)
                                .forEach(each -> PurseRef.of(each, 0).ask(new Purse.Credit(1))))
                        .join();
                return true;
            };

            var replies = Stream.of(old, next)
                    .map(each -> newsletter(each, 1).askAsync(new Newsletter.Edit()))
                    .toList();

            assertThat(replies).map(CompletableFuture::join).containsExactlyInAnyOrder(2, 4);
        }
    }
}
