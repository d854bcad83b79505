package dev.casty.tests.durable;

import static dev.casty.tests.puppet.Acquaintance.fromAState;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorFailedException;
import dev.casty.ActorRef;
import dev.casty.AskException;
import dev.casty.ReplyTo;
import dev.casty.SystemEvent;
import dev.casty.UnhandledMessageException;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.tests.durable.Desk.Block;
import dev.casty.tests.durable.Desk.Change;
import dev.casty.tests.durable.Desk.Later;
import dev.casty.tests.durable.Desk.Value;
import dev.casty.tests.puppet.Puppet;
import dev.casty.tests.puppet.PuppetRef;
import dev.casty.tests.puppet.Script;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests replies that other threads send on behalf of a durable actor, including when a write is rejected. */
class LateReplyTest extends DurableFixture {
    private static final Duration SOON = Duration.ofMinutes(1);

    private DeskRef desk() {
        return system.actor("desk", DeskRef.spec(null));
    }

    /** Returns a recovered desk, and holds back all further writes. */
    private DeskRef heldDesk() {
        var desk = desk();
        desk.ask(new Value());
        journal.hold();
        return desk;
    }

    private static CountDownLatch open() {
        return new CountDownLatch(0);
    }

    private CompletableFuture<String> endOf(ActorRef ref) {
        var ended = new CompletableFuture<String>();
        system.actor("watcher", PuppetRef.spec(new Script()))
                .ask(new Puppet.Act(ctx -> ctx.watch(ref, new Puppet.Act(_ -> ended.complete("ended")))));
        return ended;
    }

    // ---- replies from other threads

    @Test
    void theFirstReplyWinsEvenIfTheMessageIsHandledAgainBeforeTheCommit() {
        var desk = heldDesk();
        var reply = desk.askAsync(new Desk.Twice());
        awaitWaiting(2);

        journal.write();

        assertThat(reply.join()).isEqualTo(1);
    }

    @Test
    void aStateIsNotExposedAfterItsOwnershipIsLost() {
        var desk = desk();
        desk.ask(new Change(7));
        assertThat(desk.ask(new Value())).isEqualTo(7);

        journal.loseOwnership();
        assertThatThrownBy(() -> desk.ask(new Value())).isInstanceOf(AskException.class);
    }

    @Test
    void aCompletedStageWaitsForTheHandlersChange() {
        var desk = heldDesk();
        var reply = desk.askAsync(new Desk.Stage(1, CompletableFuture.completedFuture("done")));

        writeFor(reply);

        assertThat(reply.join()).isEqualTo("done");
    }

    @Test
    void aReplySentWhileItsHandlerRunsWaitsForTheHandlersChange() {
        var desk = heldDesk();
        var replyTo = new CompletableFuture<ReplyTo<String>>();
        var until = new CountDownLatch(1);
        var reply = desk.askAsync(new Later(1, replyTo, until));
        replyTo.join().send("early");
        assertThat(reply).isNotDone();

        until.countDown();

        writeFor(reply);

        assertThat(reply.join()).isEqualTo("early");
    }

    @Test
    void aReplyAlsoWaitsIfTheCallerUsesARefReadFromAState() {
        var known = fromAState(system, desk());
        journal.hold();
        var replyTo = new CompletableFuture<ReplyTo<String>>();
        var reply = known.askAsync(new Later(1, replyTo, open()));
        replyTo.join().send("early");

        writeFor(reply);

        assertThat(reply.join()).isEqualTo("early");
    }

    @Test
    void aReplySentWhileAnotherHandlerRunsSharesThatHandlersOutcome() throws InterruptedException {
        var desk = desk();
        var replyTo = new CompletableFuture<ReplyTo<String>>();
        var reply = desk.askAsync(new Later(1, replyTo, open()));
        replyTo.join();
        var begun = new CountDownLatch(1);
        var until = new CountDownLatch(1);
        desk.send(new Block(5, begun, until, true));
        begun.await();
        replyTo.join().send("the value is 6");
        assertThat(reply).isNotDone();

        until.countDown();

        assertThatThrownBy(reply::join).hasMessageContaining("the handler that sent it has failed");
        assertThat(desk.ask(new Value())).isEqualTo(1);
    }

    @Test
    void aReplyByAnotherDurableActorWaitsForTheChangesOfBoth() {
        var desk = desk();
        var other = system.actor("other", DeskRef.spec(null));
        other.ask(new Value());
        var replyTo = new CompletableFuture<ReplyTo<String>>();
        var reply = desk.askAsync(new Later(1, replyTo, open()));
        desk.ask(new Value());
        journal.hold();
        desk.send(new Change(1));
        awaitWaiting(1);
        var answered = other.askAsync(new Desk.Answer(replyTo.join()));
        awaitWaiting(2);

        journal.write("/other");
        answered.join();
        assertThat(reply).isNotDone();
        journal.write("/desk");

        assertThat(reply.join()).isEqualTo("answered");
    }

    @Test
    void aReplyIsNotDelayedByAnotherHandlerThatIsBlockedInAnAsk() throws InterruptedException {
        var desk = desk();
        var replyTo = new CompletableFuture<ReplyTo<String>>();
        var reply = desk.askAsync(new Later(1, replyTo, open()));
        replyTo.join();
        var begun = new CountDownLatch(1);
        var until = new CountDownLatch(1);
        desk.send(new Desk.ReplyAndAsk(ledger(), new Ledger.Wait(begun, until)));
        begun.await();

        replyTo.join().send("meanwhile");

        assertThat(reply.join()).isEqualTo("meanwhile");
        until.countDown();
    }

    @Test
    void aHandlersOwnReplyIsHeldWhileItIsBlockedInAnAsk() throws InterruptedException {
        var desk = heldDesk();
        var begun = new CountDownLatch(1);
        var until = new CountDownLatch(1);
        var reply = desk.askAsync(new Desk.ReplyAndAsk(ledger(), new Ledger.Wait(begun, until)));
        begun.await();
        assertThat(reply).isNotDone();
        until.countDown();

        writeFor(reply);

        assertThat(reply.join()).isEqualTo("done");
    }

    @Test
    void aStoppedActorsAskCanStillBeAnswered() {
        var desk = desk();
        var replyTo = new CompletableFuture<ReplyTo<String>>();
        var reply = desk.askAsync(new Later(1, replyTo, open()));
        // Wait for the handler, or the actor might stop before it handles the message.
        var late = replyTo.join();
        var end = endOf(desk);
        system.stop(desk);
        assertThat(end).succeedsWithin(SOON);
        system.close();

        late.send("late");

        assertThat(reply.join()).isEqualTo("late");
    }

    @Test
    void aDurableActorThatRepliesForAStoppedActorWaitsForItsOwnChange() {
        var desk = desk();
        var replyTo = new CompletableFuture<ReplyTo<String>>();
        var reply = fromAState(system, desk).askAsync(new Later(0, replyTo, open()));
        replyTo.join();
        var end = endOf(desk);
        system.stop(desk);
        assertThat(end).succeedsWithin(SOON);
        var other = system.actor("other", DeskRef.spec(null));
        other.ask(new Value());
        journal.hold();
        other.send(new Desk.Answer(replyTo.join()));

        writeFor(reply);

        assertThat(reply.join()).isEqualTo("answered");
    }

    // ---- failures as replies

    @Test
    void aHandlersFailureWaitsForEarlierChanges() {
        var desk = heldDesk();
        desk.send(new Change(5));
        var failed = desk.askAsync(new Desk.Fail(1));
        awaitWaiting(1);
        var restarted = desk.askAsync(new Value());
        assertThat(failed).isNotDone();

        journal.write();

        assertThatThrownBy(failed::join).hasMessageContaining("the value is 5");
        assertThat(restarted.join()).isEqualTo(5);
    }

    @Test
    void anUnhandledMessageFailureWaitsUntilTheBehaviorIsDurable() {
        var unhandled = new CopyOnWriteArrayList<SystemEvent.Unhandled>();
        system.events().subscribe(SystemEvent.Unhandled.class, unhandled::add);
        var desk = heldDesk();
        desk.send(new Desk.Close());
        var refused = desk.askAsync(new Value());
        await().atMost(SOON).until(() -> !unhandled.isEmpty());
        assertThat(refused).isNotDone();

        journal.write();

        assertThatThrownBy(refused::join).hasCauseInstanceOf(UnhandledMessageException.class);
    }

    // ---- rejected writes

    @Test
    void aDeferredAskFailsIfItsHandlersChangeIsRejected() {
        var desk = heldDesk();
        var replyTo = new CompletableFuture<ReplyTo<String>>();
        var reply = desk.askAsync(new Later(5, replyTo, open()));
        awaitWaiting(1);
        journal.refuse("no space left");
        journal.writeAll();

        assertThatThrownBy(reply::join)
                .hasCauseInstanceOf(ActorFailedException.class)
                .hasMessageContaining("no space left");
        assertThat(desk.ask(new Value())).isZero();
        replyTo.join().send("too late");
        assertThat(reply).isCompletedExceptionally();
    }

    @Test
    void aStageFailsIfItsHandlersChangeIsRejected() {
        var desk = heldDesk();
        var reply = desk.askAsync(new Desk.Stage(5, new CompletableFuture<>()));
        awaitWaiting(1);
        journal.refuse("no space left");
        journal.writeAll();

        assertThatThrownBy(reply::join).hasMessageContaining("no space left");
    }

    @Test
    void aReplySentDuringTheStopHookAfterARejectedChangeNamesTheRejection() {
        var desk = desk();
        var replyTo = new CompletableFuture<ReplyTo<String>>();
        var reply = desk.askAsync(new Later(0, replyTo, open()));
        desk.ask(new Desk.AtStop(() ->
                CompletableFuture.runAsync(() -> replyTo.join().send("late")).join()));
        journal.hold();
        desk.send(new Change(1));
        awaitWaiting(1);

        journal.refuse("no space left");
        journal.writeAll();

        assertThatThrownBy(reply::join).hasMessageContaining("no space left");
    }

    @Test
    void aReplyThatRacesWithARestartIsSentOrRejectedOnce() throws Exception {
        Seeds.once(seed -> {
            var random = new SplittableRandom(seed);
            for (int round = 0; round < Depth.scaled(500); round++) {
                var desk = desk();
                desk.ask(new Value());
                // This ask can be answered, because it changes nothing.
                var replyTo = new CompletableFuture<ReplyTo<String>>();
                var reply = desk.askAsync(new Later(0, replyTo, open()));
                desk.ask(new Value());
                journal.hold();
                // This ask can't be answered, because its change will be rejected.
                var doomedReplyTo = new CompletableFuture<ReplyTo<String>>();
                var doomed = desk.askAsync(new Later(1, doomedReplyTo, open()));
                awaitWaiting(1);
                int spins = random.nextInt(20_000);
                var replier = Thread.ofPlatform().start(() -> {
                    for (int i = 0; i < spins; i++) {
                        Thread.onSpinWait();
                    }
                    doomedReplyTo.join().send("never");
                    replyTo.join().send("perhaps");
                });
                journal.refuse("no space left");
                journal.writeAll();

                assertThatThrownBy(() -> doomed.get(1, TimeUnit.MINUTES)).hasMessageContaining("no space left");
                // The reply may reach the old instance or the new one, but the ask must complete either way.
                assertThat(reply.handle((text, failure) -> text == null ? failure.getMessage() : text)
                                .get(1, TimeUnit.MINUTES))
                        .containsAnyOf("perhaps", "no space left");
                replier.join();
                system.stop(desk);
            }
        });
    }

    @Test
    void aSendInTheStopHookAfterARejectedChangeDoesNotBlockTheStop() throws InterruptedException {
        var letters = new CopyOnWriteArrayList<SystemEvent.DeadLetter>();
        system.events().subscribe(SystemEvent.DeadLetter.class, letters::add);
        var desk = system.actor("desk", DeskRef.spec(ledger()));
        var begun = new CountDownLatch(1);
        var until = new CountDownLatch(1);
        desk.ask(new Desk.Spawn(new Ledger.Wait(begun, until)));
        begun.await();
        journal.hold();
        var change = desk.askAsync(new Change(1));
        awaitWaiting(1);
        var end = endOf(desk);
        system.stop(desk);
        journal.refuse("no space left");
        assertThatThrownBy(change::join).hasMessageContaining("no space left");

        until.countDown();

        assertThat(end).succeedsWithin(SOON);
        await().atMost(SOON).until(() -> !letters.isEmpty());
        assertThat(letters.get(0).reason()).contains("an earlier state change could not be written");
        assertThat(ledger().ask(new Ledger.All())).isEmpty();
    }

    @Test
    void anActorWhoseConstructorAsksRecoversFromARejectedChange() {
        var desk = system.actor("desk", DeskRef.spec(ledger()));
        desk.ask(new Change(1));
        journal.hold();
        var refused = desk.askAsync(new Change(2));
        awaitWaiting(1);
        journal.refuse("no space left");
        journal.writeAll();

        assertThatThrownBy(refused::join).hasMessageContaining("no space left");
        assertThat(desk.ask(new Value())).isEqualTo(1);
    }

    @Test
    void aDurableChangeIsAcknowledgedEvenIfItsSnapshotIsRejected() {
        var desk = desk();
        desk.ask(new Change(1)); // a small first entry, so that the next snapshot is due soon
        journal.hold();
        var reply = desk.askAsync(new Desk.Pad("x".repeat(40_000))); // only a large snapshot follows its change
        awaitWaiting(2);
        journal.write();
        journal.refuseNext("no space left");
        journal.writeAll();

        assertThat(reply.join()).isNull();
        assertThat(desk.ask(new Value())).isEqualTo(1);
    }

    @Test
    void outOfOrderReceiptsDoNotBlockAStop() {
        var desk = heldDesk();
        desk.send(new Change(1));
        desk.send(new Change(2));
        awaitWaiting(2);
        var end = endOf(desk);
        system.stop(desk);

        journal.refuseLast("the journal is closed");
        journal.write();

        assertThat(end).succeedsWithin(SOON);
    }
}
