package dev.casty.tests.asking;

import static dev.casty.tests.puppet.Quietly.quietly;
import static dev.casty.tests.puppet.StoredPuppet.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.casty.ActorFailedException;
import dev.casty.ActorStoppedException;
import dev.casty.ActorSystem;
import dev.casty.AskCycleException;
import dev.casty.AskTimeoutException;
import dev.casty.Directive;
import dev.casty.Mailbox;
import dev.casty.MailboxFullException;
import dev.casty.Supervision;
import dev.casty.annotation.MultiChildStrategy;
import dev.casty.cluster.ClusterScope;
import dev.casty.depth.Seeds;
import dev.casty.depth.Slow;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.ClusterSimulation;
import dev.casty.testkit.Simulation;
import dev.casty.tests.patience.PatientSystem;
import dev.casty.tests.puppet.Guardian;
import dev.casty.tests.puppet.GuardianRef;
import dev.casty.tests.puppet.Puppet;
import dev.casty.tests.puppet.PuppetContext;
import dev.casty.tests.puppet.PuppetRef;
import dev.casty.tests.puppet.Script;
import dev.casty.tests.puppet.StoredPuppet;
import dev.casty.tests.puppet.StoredPuppetRef;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Checks that every kind of wait takes part in deadlock detection, and that waits which can end are left alone. */
@Slow
class WaitCycleTest {
    private static final Duration SHORT = Duration.ofMillis(800);
    private static final Puppet.Note NOTE = new Puppet.Note("note");
    private static final Puppet.Act FAIL = new Puppet.Act(ctx -> {
        throw new IllegalStateException("jammed");
    });

    /** The exceptions of the waits under test. */
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();

    // ---- a failed child

    @Test
    void aParentWithAHookThatAsksItsFailedChildGetsACycleException() {
        forEachSeed(sim -> {
            var script = new Script();
            script.onChildFailure = (child, cause) -> Directive.RESTART;
            sim.actor("table", GuardianRef.spec(script)).ask(new Guardian.Act(ctx -> {
                var dealer = ctx.actor("dealer", PuppetRef.spec(new Script()));
                quietly(() -> dealer.ask(FAIL));
                attempt(() -> dealer.ask(NOTE));
            }));
            assertCycle(
                    sim,
                    "/table asks /table/dealer (Puppet.Note), which has failed and waits for the supervision decision"
                            + " of /table.");
        });
    }

    @Test
    void soDoesAParentThatRestartsSiblingsTogether() {
        forEachSeed(sim -> {
            var together = Supervision.restart().children(MultiChildStrategy.REST_FOR_ONE);
            sim.actor("table", PuppetRef.spec(new Script()).supervision(together))
                    .ask(new Puppet.Act(ctx -> {
                        var dealer = ctx.actor("dealer", PuppetRef.spec(new Script()));
                        dealer.send(FAIL);
                        attempt(() -> dealer.ask(NOTE));
                    }));
            assertCycle(sim, "supervision decision of /table.");
        });
    }

    @Test
    void anEscalatedFailureIsFollowedToTheGrandparent() {
        forEachSeed(sim -> {
            var escalating = PuppetRef.spec(new Script()).supervision(Supervision.escalate());
            puppet(sim.system(), "a").ask(new Puppet.Act(ctx -> {
                var child =
                        (PuppetRef) ctx.actor("b", escalating).ask(new Puppet.Compute(b -> b.actor("c", escalating)));
                child.send(FAIL);
                attempt(() -> child.ask(NOTE));
            }));
            assertCycle(sim, "decision of /a/b, which has failed and waits for the supervision decision of /a.");
        });
    }

    @Test
    void aFailedChildThatRestartsByItselfAnswers() {
        forEachSeed(sim -> {
            puppet(sim.system(), "table").ask(new Puppet.Act(ctx -> {
                var dealer = ctx.actor("dealer", PuppetRef.spec(new Script()));
                dealer.send(FAIL);
                attempt(() -> dealer.ask(NOTE));
            }));
            assertThat(failures).isEmpty();
        });
    }

    @Test
    void aFailedChildThatItsParentHasStoppedIsNotInACycle() {
        forEachSeed(sim -> {
            sim.actor("table", GuardianRef.spec(new Script())).ask(new Guardian.Act(ctx -> {
                var dealer = ctx.actor("dealer", PuppetRef.spec(new Script()));
                quietly(() -> dealer.ask(FAIL));
                ctx.stop(dealer);
                attempt(() -> dealer.ask(NOTE));
            }));
            assertThat(failures).singleElement().isInstanceOf(ActorStoppedException.class);
        });
    }

    @Test
    void aFailureThatWaitsForTheJournalStillReachesTheParent() {
        forEachSeed(sim -> {
            sim.slowDisk(Duration.ofMillis(5), Duration.ofMillis(10));
            sim.actor("table", GuardianRef.spec(new Script())).ask(new Guardian.Act(ctx -> {
                var dealer = ctx.actor("dealer", StoredPuppetRef.spec());
                dealer.send(run(_ -> {}));
                attempt(() -> dealer.ask(run(_ -> {
                    throw new IllegalStateException("jammed");
                })));
            }));
            assertThat(failures).singleElement().isInstanceOf(ActorFailedException.class);
        });
    }

    // ---- stopping and starting

    @Test
    void aChildThatAsksItsStoppingParentFromOnStopGetsACycleException() {
        forEachSeed(sim -> {
            var parent = parentThatIsAskedFromOnStop(sim);
            sim.system().stop(parent);
            sim.runUntilIdle();
            assertCycle(sim, "/a/b asks /a (Puppet.Note), which can't stop before the stop of its descendant /a/b.");
        });
    }

    @Test
    void soDoesAChildOfARestartingParent() {
        forEachSeed(sim -> {
            var parent = parentThatIsAskedFromOnStop(sim);
            parent.send(FAIL);
            parent.ask(NOTE);
            assertCycle(sim, "which can't restart before the stop of its descendant /a/b.");
        });
    }

    @Test
    void aRestartThatBeginsAfterTheAsksFailsEachOfThem() {
        forEachSeed(sim -> {
            var parent = puppet(sim.system(), "a");
            var silent = puppet(sim.system(), "silent");
            parent.send(new Puppet.Act(ctx -> {
                for (var name : List.of("b", "c")) {
                    ctx.actor(name, PuppetRef.spec(new Script()))
                            .send(new Puppet.Act(_ -> attempt(() -> parent.ask(NOTE))));
                }
                quietly(() -> silent.ask(new Puppet.Defer((_, replyTo) -> {}), Duration.ofMillis(100)));
                throw new IllegalStateException("jammed");
            }));
            sim.advance(Duration.ofMillis(200));
            assertThat(failures)
                    .hasSize(2)
                    .allMatch(each -> each instanceof AskCycleException cycle && cycle.mayHaveBeenProcessed());
        });
    }

    @Test
    void anActorThatAsksItsSuccessorFromOnStopGetsACycleException() {
        forEachSeed(sim -> {
            var script = new Script();
            script.onStop = ctx -> attempt(() -> puppet(sim.system(), "a").ask(NOTE));
            sim.actor("a", PuppetRef.spec(script)).ask(new Puppet.Act(PuppetContext::stop));
            sim.runUntilIdle();
            assertCycle(sim, "which can't start before the stop of the previous /a.");
            puppet(sim.system(), "a").ask(NOTE);
        });
    }

    @Test
    void asksFromConstructorsAndStartHooksAreDetected() {
        forEachSeed(sim -> {
            var parent = puppet(sim.system(), "a");
            var script = new Script();
            script.onConstruct = () -> attempt(() -> parent.ask(NOTE));
            script.onStart = ctx -> attempt(() -> parent.ask(NOTE));
            parent.ask(new Puppet.Act(
                    ctx -> attempt(() -> ctx.actor("b", PuppetRef.spec(script)).ask(NOTE))));
            sim.runUntilIdle();
            assertThat(failures).isNotEmpty().hasOnlyElementsOfType(AskCycleException.class);
        });
    }

    // ---- futures

    @Test
    void aJoinIsDetectedWhicheverWaitStartsLast() {
        forEachSeed(sim -> {
            var a = puppet(sim.system(), "a");
            var b = puppet(sim.system(), "b");
            a.ask(new Puppet.Act(ctx ->
                    b.askAsync(new Puppet.Act(_ -> attempt(() -> a.ask(NOTE)))).join()));
            assertCycle(sim, "/b asks /a (Puppet.Note), which waits for the future of an ask to /b (Puppet.Act).");

            failures.clear();
            a.ask(new Puppet.Act(ctx ->
                    b.ask(new Puppet.Act(_ -> attempt(() -> a.askAsync(NOTE).get())))));
            assertCycle(sim, "/b waits for the future of an ask to /a (Puppet.Note), which asks /b (Puppet.Act).");
        });
    }

    @Test
    void aDerivedStageAndALimitBeyondTheAsksTimeoutAreDetected() {
        try (var system = PatientSystem.create()) {
            puppet(system, "a").ask(new Puppet.Act(ctx -> {
                attempt(() -> ctx.self()
                        .askAsync(NOTE)
                        .thenApply(_ -> 1)
                        .thenApply(_ -> 2)
                        .join());
                attempt(() -> ctx.self().askAsync(NOTE).get(1, TimeUnit.DAYS));
                attempt(() ->
                        ctx.self().askAsync(NOTE).orTimeout(1, TimeUnit.DAYS).join());
            }));
        }
        assertThat(failures).hasSize(3).hasOnlyElementsOfType(AskCycleException.class);
    }

    @Test
    void aWaitThatCanEndWithoutTheReplyIsLeftAlone() {
        var asks = new CopyOnWriteArrayList<CompletableFuture<?>>();
        try (var system = PatientSystem.create()) {
            puppet(system, "a").ask(new Puppet.Act(ctx -> {
                var polled = ctx.self().askAsync(NOTE);
                attempt(() -> polled.get(20, TimeUnit.MILLISECONDS));
                var limited = ctx.self().askAsync(NOTE);
                limited.thenApply(_ -> 1)
                        .completeOnTimeout(0, 20, TimeUnit.MILLISECONDS)
                        .join();
                var raced = ctx.self().askAsync(NOTE);
                raced.runAfterEither(
                                new CompletableFuture<Integer>().completeOnTimeout(0, 20, TimeUnit.MILLISECONDS),
                                () -> {})
                        .join();
                asks.addAll(List.of(polled, limited, raced));
            }));
            assertThat(asks).hasSize(3).allSatisfy(each -> assertThat(each).succeedsWithin(Duration.ofMinutes(1)));
        }
        assertThat(failures).singleElement().isInstanceOf(TimeoutException.class);
    }

    // ---- short timeouts

    @Test
    void aShortTimeoutEndsACycleThroughAFuture() {
        forEachSeed(sim -> {
            var a = puppet(sim.system(), "a");
            var b = puppet(sim.system(), "b");
            a.ask(new Puppet.Act(ctx -> attempt(() -> b.askAsync(new Puppet.Act(_ -> attempt(() -> a.ask(NOTE))), SHORT)
                    .join())));
            sim.runUntilIdle();
            assertThat(failures).singleElement().isInstanceOf(AskTimeoutException.class);
        });
    }

    @Test
    void aShortTimeoutEndsACycleThroughAFullMailbox() {
        forEachSeed(sim -> {
            var a = narrow(sim, "a", new Script());
            var b = puppet(sim.system(), "b");
            a.ask(new Puppet.Act(ctx -> attempt(() -> b.ask(sendingTwoNotes(a), SHORT))));
            sim.runUntilIdle();
            assertThat(failures).singleElement().isInstanceOf(AskTimeoutException.class);
        });
    }

    @Test
    void aCycleOfBlockingAsksIsDetectedDespiteShortTimeouts() {
        forEachSeed(sim -> {
            var a = puppet(sim.system(), "a");
            var b = puppet(sim.system(), "b");
            a.ask(new Puppet.Act(ctx -> b.ask(new Puppet.Act(_ -> attempt(() -> a.ask(NOTE, SHORT))), SHORT)));
            assertCycle(sim, "/b asks /a");
        });
    }

    @Test
    void aShortTimeoutAcrossNodesExcusesAFutureButNotBlockingAsks() {
        ClusterSimulation.run(1, 2, cluster -> {
            var a = pinned(cluster, 0, "a");
            pinned(cluster, 1, "b");
            var aFromB = seenFrom(cluster, 1, "a");
            var bFromA = seenFrom(cluster, 0, "b");
            var askBack = run(_ -> attempt(() -> aFromB.ask(run(_ -> {}))));
            a.ask(run(ctx -> attempt(() -> bFromA.askAsync(askBack, SHORT).join())));
            cluster.advance(Duration.ofSeconds(1));
            assertThat(failures).singleElement().isInstanceOf(AskTimeoutException.class);

            failures.clear();
            a.ask(run(ctx -> attempt(() -> bFromA.ask(askBack, SHORT))));
            assertThat(failures).isNotEmpty().hasOnlyElementsOfType(AskCycleException.class);
        });
    }

    // ---- full mailboxes

    @Test
    void anAskToASenderThatWaitsForTheAskersMailboxFailsAndNoMessageIsLost() {
        forEachSeed(sim -> {
            var script = new Script();
            var a = narrow(sim, "a", script);
            var b = puppet(sim.system(), "b");
            a.ask(new Puppet.Act(ctx -> attempt(() -> b.ask(sendingTwoNotes(a)))));
            sim.runUntilIdle();
            assertCycle(sim, "/a asks /b (Puppet.Act), which waits for space in the mailbox of /a (Puppet.Note).");
            assertThat(script.log()).containsExactly("start#1", "note", "note");
        });
    }

    @Test
    void aCycleOfBlockedSendersFailsOneSend() {
        forEachSeed(sim -> {
            var a = narrow(sim, "a", new Script());
            var b = narrow(sim, "b", new Script());
            a.ask(new Puppet.Act(ctx -> {
                b.send(sendingTwoNotes(a));
                sendingTwoNotes(b).action().run(ctx);
            }));
            sim.runUntilIdle();
            assertThat(failures).singleElement().isInstanceOf(MailboxFullException.class);
            assertThat(failures.getFirst()).hasMessageContaining("deadlock");
        });
    }

    // ---- durable actors

    @Test
    void aOnceRequestIsDetected() {
        forEachSeed(sim -> {
            var a = puppet(sim.system(), "a");
            var b = sim.actor("b", StoredPuppetRef.spec());
            a.ask(new Puppet.Act(ctx -> b.once("id").ask(run(_ -> attempt(() -> a.ask(NOTE))))));
            assertThat(failures).singleElement().isInstanceOf(AskCycleException.class);

            failures.clear();
            b.ask(run(ctx ->
                    a.ask(new Puppet.Act(_ -> attempt(() -> b.once("other").ask(run(_ -> {})))))));
            assertThat(failures).singleElement().isInstanceOf(AskCycleException.class);
        });
    }

    @Test
    void aCallerWhoseReplyWaitsForTheJournalCanBeAsked() {
        forEachSeed(sim -> {
            sim.slowDisk(Duration.ofMillis(5), Duration.ofMillis(10));
            var a = puppet(sim.system(), "a");
            var b = sim.actor("b", StoredPuppetRef.spec());
            a.send(new Puppet.Act(ctx ->
                    b.ask(run(its -> its.schedule(Duration.ZERO, run(later -> attempt(() -> a.ask(NOTE))))))));
            sim.advance(Duration.ofMinutes(1));
            assertThat(failures).isEmpty();
        });
    }

    @Test
    void aStoredRefToAMissingChildWaitsForItsParent() {
        forEachSeed(sim -> {
            var keeper = sim.actor("keeper", StoredPuppetRef.spec());
            puppet(sim.system(), "a")
                    .ask(new Puppet.Act(ctx ->
                            keeper.ask(new StoredPuppet.Keep(List.of(ctx.actor("child", StoredPuppetRef.spec()))))));
            sim.restart();
            var missing = sim.actor("keeper", StoredPuppetRef.spec())
                    .ask(new StoredPuppet.Keep(List.of()))
                    .getFirst();
            var b = puppet(sim.system(), "b");

            puppet(sim.system(), "a").ask(new Puppet.Act(ctx -> attempt(() -> missing.ask(run(_ -> {})))));
            assertThat(failures).singleElement().isInstanceOf(ActorStoppedException.class);

            failures.clear();
            puppet(sim.system(), "a")
                    .ask(new Puppet.Act(ctx -> b.ask(new Puppet.Act(_ -> attempt(() -> missing.ask(run(_ -> {})))))));
            assertThat(failures).singleElement().isInstanceOf(AskCycleException.class);
        });
    }

    @Test
    void aParentThatIsThrottledByItsDeliveriesStillDecidesOnItsChild() {
        Simulation.run(1, new MemoryJournal(), sim -> {
            var silent = sim.actor("silent", StoredPuppetRef.spec().durable(false));
            var together = Supervision.restart().children(MultiChildStrategy.ONE_FOR_ALL);
            var script = new Script();
            var child = new CompletableFuture<PuppetRef>();
            var hold = StoredPuppet.hold();
            sim.actor("parent", StoredPuppetRef.spec().supervision(together)).ask(run(ctx -> {
                child.complete(ctx.actor("child", PuppetRef.spec(script)));
                for (int count = 0; count < 11_000; count++) {
                    ctx.deliverTo(silent).send(hold);
                }
            }));
            sim.advance(Duration.ofMillis(100));
            child.join().send(FAIL);
            child.join().ask(NOTE);
            assertThat(script.log()).endsWith("postRestart#2 jammed", "note");
        });
    }

    // ---- clusters

    @Test
    void aJoinAcrossNodesIsDetected() {
        ClusterSimulation.run(1, 2, cluster -> {
            var a = pinned(cluster, 0, "a");
            var b = pinned(cluster, 1, "b");
            var aFromB = seenFrom(cluster, 1, "a");
            var bFromA = seenFrom(cluster, 0, "b");
            a.send(run(ctx -> attempt(() -> bFromA.askAsync(
                            run(_ -> attempt(() -> aFromB.askAsync(run(_ -> {})).join())))
                    .join())));
            cluster.advance(Duration.ofSeconds(1));
            assertThat(failures).isNotEmpty().hasOnlyElementsOfType(AskCycleException.class);
            assertThat(failures.getFirst()).hasMessageContaining("waits for the future of an ask to " + b.path());
        });
    }

    @Test
    void aCycleAcrossNodesThatAStopClosesMuchLaterIsDetected() {
        ClusterSimulation.run(1, 2, cluster -> {
            var a = pinned(cluster, 0, "a");
            var b = pinned(cluster, 1, "b");
            var aFromB = seenFrom(cluster, 1, "a");
            var bFromA = seenFrom(cluster, 0, "b");
            var silent = cluster.node(0).actor("silent", StoredPuppetRef.spec());
            var patient = Duration.ofMinutes(1);
            a.send(run(ctx -> {
                ctx.actor("child", PuppetRef.spec(new Script()))
                        .send(new Puppet.Act(child -> attempt(() ->
                                bFromA.ask(run(_ -> attempt(() -> aFromB.ask(run(_ -> {}), patient))), patient))));
                quietly(() -> silent.ask(StoredPuppet.hold(), Duration.ofSeconds(3)));
                ctx.stop();
            }));
            cluster.advance(Duration.ofSeconds(2));
            assertThat(failures).isEmpty();
            cluster.advance(Duration.ofSeconds(3));
            assertThat(failures.getFirst())
                    .isInstanceOf(AskCycleException.class)
                    .hasMessageContaining(a.path() + " can't stop before")
                    .hasMessageContaining(b.path());
        });
    }

    @Test
    void aDeferredReplyToAnotherNodeIsNotPartOfACycle() {
        ClusterSimulation.run(1, 2, cluster -> {
            var a = pinned(cluster, 0, "a");
            var b = pinned(cluster, 1, "b");
            var aFromB = seenFrom(cluster, 1, "a");
            var bFromA = seenFrom(cluster, 0, "b");
            var hold = StoredPuppet.hold();
            a.send(run(ctx -> attempt(() -> bFromA.ask(hold))));
            cluster.advance(Duration.ofMillis(500));
            var asked = b.askAsync(run(ctx -> attempt(() -> aFromB.ask(run(_ -> {})))));
            cluster.advance(Duration.ofSeconds(2));
            StoredPuppet.answer(hold, "at last");
            cluster.await(asked);
            assertThat(failures).isEmpty();
        });
    }

    private static StoredPuppetRef pinned(ClusterSimulation cluster, int node, String name) {
        var ref = cluster.node(node)
                .actor(name, StoredPuppetRef.spec().scope(ClusterScope.cluster().onThisNode()));
        ref.ask(run(ctx -> {}));
        return ref;
    }

    private static StoredPuppetRef seenFrom(ClusterSimulation cluster, int node, String name) {
        var ref = cluster.node(node).actor(name, StoredPuppetRef.spec().scope(ClusterScope.cluster()));
        ref.ask(run(ctx -> {}));
        return ref;
    }

    private PuppetRef parentThatIsAskedFromOnStop(Simulation sim) {
        var parent = puppet(sim.system(), "a");
        var script = new Script();
        script.onStop = ctx -> attempt(() -> parent.ask(NOTE));
        parent.ask(new Puppet.Act(ctx -> ctx.actor("b", PuppetRef.spec(script)).ask(NOTE)));
        return parent;
    }

    private Puppet.Act sendingTwoNotes(PuppetRef receiver) {
        return new Puppet.Act(ctx -> attempt(() -> {
            receiver.send(NOTE);
            receiver.send(NOTE);
        }));
    }

    private void assertCycle(Simulation sim, String description) {
        assertThat(failures).singleElement().isInstanceOf(AskCycleException.class);
        assertThat(failures.getFirst()).hasMessageContaining(description);
        assertThat(sim.now()).as("virtual time").isLessThan(Duration.ofSeconds(1));
    }

    private void attempt(Script.Step wait) {
        var thrown = catchThrowable(wait::run);
        if (thrown != null) {
            boolean isWrapped = thrown instanceof CompletionException || thrown instanceof ExecutionException;
            failures.add(isWrapped ? Objects.requireNonNull(thrown.getCause()) : thrown);
        }
    }

    private void forEachSeed(Consumer<Simulation> test) {
        Seeds.forEach(16, seed -> {
            failures.clear();
            Simulation.run(seed, new MemoryJournal(), test);
        });
    }

    private static PuppetRef narrow(Simulation sim, String name, Script script) {
        return sim.actor(name, PuppetRef.spec(script).mailbox(Mailbox.bounded(1, Mailbox.WhenFull.BLOCK)));
    }

    private static PuppetRef puppet(ActorSystem system, String name) {
        return system.actor(name, PuppetRef.spec(new Script()));
    }
}
