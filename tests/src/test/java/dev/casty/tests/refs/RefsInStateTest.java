package dev.casty.tests.refs;

import static dev.casty.tests.puppet.Acquaintance.fromAState;
import static dev.casty.tests.puppet.Quietly.quietly;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorStoppedException;
import dev.casty.ActorSystem;
import dev.casty.AskCycleException;
import dev.casty.Mailbox;
import dev.casty.SystemEvent;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.journal.MemoryJournal;
import dev.casty.testkit.Simulation;
import dev.casty.tests.patience.PatientSystem;
import dev.casty.tests.puppet.Puppet;
import dev.casty.tests.puppet.PuppetRef;
import dev.casty.tests.puppet.Recorder;
import dev.casty.tests.puppet.Script;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;

/** Checks that after a system restart, a stored ref resolves to the actor that currently has its path. */
class RefsInStateTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final MemoryJournal journal = new MemoryJournal();

    private ActorSystem system() {
        return PatientSystem.builder().journal(journal).build();
    }

    @Test
    void refsOfAllKindsResolveToTheSamePathsAfterARestart() {
        try (var system = system()) {
            var ear = system.actor("ear", EarRef.spec());
            var contacts = system.actor("contacts", ContactsRef.spec());
            contacts.ask(new Contacts.Keep("ear", ear));
            contacts.ask(new Contacts.Keep("inner", ear.ask(new Ear.Inner())));
            contacts.ask(new Contacts.KeepAll(ear, ear.or(ear), ear.as(Ear.Heard.class), EarsRef.of(ear)));
        }
        try (var system = system()) {
            var ear = system.actor("ear", EarRef.spec());
            var inner = ear.ask(new Ear.Inner());
            system.actor("contacts", ContactsRef.spec()).ask(new Contacts.Tell("hello"));
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(ear.ask(new Ear.All())).isEqualTo(Collections.nCopies(5, "hello")));
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(inner.ask(new Ear.All())).containsExactly("hello"));
        }
    }

    @Test
    void aParentCanAskAChildThroughAStoredRef() {
        for (int run = 0; run < 2; run++) {
            try (var system = system()) {
                assertThat(system.actor("nest", NestRef.spec()).ask(new Nest.Depth(3)))
                        .isEqualTo(3);
            }
        }
    }

    @Test
    void aMessageToAPathWithoutAnActorIsADeadLetter() {
        try (var system = system()) {
            var ear = system.actor("ear", EarRef.spec());
            system.actor("contacts", ContactsRef.spec()).ask(new Contacts.Keep("ear", ear));
        }
        try (var system = system()) {
            var letters = new ConcurrentLinkedQueue<SystemEvent.DeadLetter>();
            system.events().subscribe(SystemEvent.DeadLetter.class, letters::add);
            system.actor("contacts", ContactsRef.spec()).ask(new Contacts.Tell("hello"));
            await().atMost(TIMEOUT).until(() -> !letters.isEmpty());
            assertThat(letters.element().path()).isEqualTo("/ear");
            assertThat(letters.element().reason()).contains("no actor has that path", "spawned again");
        }
    }

    @Test
    void refsToSuccessiveActorsAtOnePathCollapseInASetAfterARestart() {
        try (var system = system()) {
            var contacts = system.actor("contacts", ContactsRef.spec());
            for (int howMuch = 1; howMuch <= 2; howMuch++) {
                var ear = system.actor("ear", EarRef.spec());
                contacts.ask(new Contacts.Like(ear, howMuch));
                system.stop(ear);
            }
        }
        try (var system = system()) {
            assertThat(system.actor("contacts", ContactsRef.spec()).ask(new Contacts.Liked()))
                    .isEqualTo("[Ear(/ear)] {Ear(/ear)=2}");
        }
    }

    @Test
    void aStoredRefEqualsALiveRefAfterARestart() {
        try (var system = system()) {
            var ear = system.actor("ear", EarRef.spec());
            system.actor("contacts", ContactsRef.spec()).ask(new Contacts.Like(ear, 1));
        }
        try (var system = system()) {
            var contacts = system.actor("contacts", ContactsRef.spec());
            contacts.ask(new Contacts.Dislike(system.actor("ear", EarRef.spec())));
            assertThat(contacts.ask(new Contacts.Liked())).isEqualTo("[] {}");
        }
    }

    @Test
    void anActorCanBeWatchedAndStoppedThroughAStoredRef() {
        Simulation.run(1, journal, sim -> {
            var ear = sim.system().actor("ear", EarRef.spec());
            var contacts = sim.system().actor("contacts", ContactsRef.spec());
            contacts.ask(new Contacts.Keep("ear", ear));
            contacts.ask(new Contacts.Keep("inner", ear.ask(new Ear.Inner())));
        });
        Simulation.run(2, journal, sim -> {
            var contacts = sim.system().actor("contacts", ContactsRef.spec());
            var script = new Script();
            var watcher = sim.system().actor("watcher", PuppetRef.spec(script));
            var ear = sim.system().actor("ear", EarRef.spec());
            var inner = ear.ask(new Ear.Inner());
            for (var name : List.of("inner", "ear")) {
                var known = contacts.ask(new Contacts.Find(name));
                watcher.ask(new Puppet.Act(ctx -> ctx.watch(known, new Puppet.Note(name + " is gone"))));
                sim.runUntilIdle();
                sim.system().stop(known);
                sim.runUntilIdle();
            }
            assertThat(script.log()).containsExactly("start#1", "inner is gone", "ear is gone");
            assertThatThrownBy(() -> inner.ask(new Ear.All())).isInstanceOf(ActorStoppedException.class);
        });
    }

    @Test
    void aParentCanStopAChildThroughAStoredRef() {
        Simulation.run(1, journal, sim -> {
            var inner = sim.system().actor("ear", EarRef.spec()).ask(new Ear.Inner());
            sim.system().actor("contacts", ContactsRef.spec()).ask(new Contacts.Keep("inner", inner));
        });
        Simulation.run(2, journal, sim -> {
            var known = sim.system().actor("contacts", ContactsRef.spec()).ask(new Contacts.Find("inner"));
            var parent = sim.system().actor("ear", PuppetRef.spec(new Script()));
            parent.ask(new Puppet.Act(ctx -> {
                var first = ctx.actor("inner", EarRef.spec());
                ctx.stop(known);
                assertThat(ctx.actor("inner", EarRef.spec()))
                        .isNotEqualTo(first)
                        .isEqualTo(known);
            }));
            var stranger = sim.system().actor("stranger", PuppetRef.spec(new Script()));
            assertThatThrownBy(() -> stranger.ask(new Puppet.Act(ctx -> ctx.stop(known))))
                    .hasMessageContaining("Ear(/ear/inner) is not a child of /stranger");
        });
    }

    @Test
    void aChildsFullMailboxDoesNotBlockItsParent() {
        Simulation.run(1, journal, sim -> {
            var inner = sim.system().actor("ear", EarRef.spec()).ask(new Ear.Inner());
            for (var name : List.of("one", "two", "three")) {
                sim.system().actor("contacts", ContactsRef.spec()).ask(new Contacts.Keep(name, inner));
            }
        });
        Simulation.run(2, journal, sim -> {
            var events = new Recorder(sim.system());
            var small = EarRef.spec().mailbox(Mailbox.bounded(1, Mailbox.WhenFull.FAIL));
            var parent = sim.system().actor("ear", PuppetRef.spec(new Script()));
            parent.ask(new Puppet.Act(ctx -> ctx.actor("inner", small)));

            sim.system().actor("contacts", ContactsRef.spec()).ask(new Contacts.Tell("hello"));
            sim.runUntilIdle();

            assertThat(events.deadLetters()).hasSize(2);
            parent.ask(new Puppet.Note("goes on"));
        });
    }

    @Test
    void aParentAsksTheChildItHasJustSpawnedThroughARefThatOthersHaveUsedBefore() {
        Simulation.run(1, journal, sim -> {
            var child = PuppetRef.spec(new Script());
            var former = sim.system().actor("parent", PuppetRef.spec(new Script()));
            var known = fromAState(
                    sim.system(), (PuppetRef) former.ask(new Puppet.Compute(ctx -> ctx.actor("child", child))));
            sim.system().stop(former);
            sim.runUntilIdle();
            var friend = sim.system().actor("friend", PuppetRef.spec(new Script()));
            var parent = sim.system().actor("parent", PuppetRef.spec(new Script()));

            parent.ask(new Puppet.Act(ctx -> {
                friend.ask(new Puppet.Act(_ -> known.send(new Puppet.Note("early"))));
                ctx.actor("child", child);
                known.ask(new Puppet.Note("hello"));
            }));
        });
    }

    @Test
    void aChildWithBlockedSendersDoesNotBlockItsParent() {
        Simulation.run(1, journal, sim -> {
            var script = new Script();
            var small = PuppetRef.spec(script).mailbox(Mailbox.bounded(1, Mailbox.WhenFull.BLOCK));
            var parent = sim.system().actor("parent", PuppetRef.spec(new Script()));
            var child = (PuppetRef) parent.ask(new Puppet.Compute(ctx -> ctx.actor("child", small)));
            var nobody = sim.system().actor(PuppetRef.spec(new Script()));
            child.send(new Puppet.Act(ctx ->
                    quietly(() -> nobody.ask(new Puppet.Defer((context, replyTo) -> {}), Duration.ofMinutes(1)))));
            var known = fromAState(sim.system(), child);
            for (var note : List.of("one", "two", "three")) {
                known.send(new Puppet.Note(note));
            }

            parent.ask(new Puppet.Note("goes on"));

            sim.advance(Duration.ofMinutes(2));
            assertThat(script.log()).containsExactly("start#1", "one", "two", "three");
        });
    }

    @Test
    void aBacklogFromBeforeAChildWasSpawnedDoesNotBlockItsParent() {
        Simulation.run(1, journal, sim -> {
            var script = new Script();
            var small = PuppetRef.spec(script).mailbox(Mailbox.bounded(1, Mailbox.WhenFull.BLOCK));
            var parentsScript = new Script();
            parentsScript.onStart = ctx -> ctx.actor("child", small);
            var former = sim.system().actor("parent", PuppetRef.spec(parentsScript));
            var known = fromAState(
                    sim.system(), (PuppetRef) former.ask(new Puppet.Compute(ctx -> ctx.actor("child", small))));
            sim.system().stop(former);
            sim.runUntilIdle();
            var nobody = sim.system().actor(PuppetRef.spec(new Script()));
            script.onStart =
                    ctx -> quietly(() -> nobody.ask(new Puppet.Defer((_, replyTo) -> {}), Duration.ofMinutes(1)));
            var parent = sim.system().actor("parent", PuppetRef.spec(parentsScript));
            for (var note : List.of("one", "two", "three")) {
                known.send(new Puppet.Note(note));
            }

            parent.ask(new Puppet.Note("goes on"));

            sim.advance(Duration.ofMinutes(2));
            assertThat(script.log()).endsWith("start#2", "one", "two", "three");
        });
    }

    @Test
    void aChildIsReachableWhileItsParentIsBusy() {
        Simulation.run(1, journal, sim -> {
            var parent = sim.system().actor("parent", PuppetRef.spec(new Script()));
            var spec = PuppetRef.spec(new Script());
            var child = (PuppetRef) parent.ask(new Puppet.Compute(ctx -> ctx.actor("child", spec)));
            var known = fromAState(sim.system(), child);
            var other = sim.system().actor("other", PuppetRef.spec(new Script()));

            parent.ask(new Puppet.Act(ctx -> other.ask(new Puppet.Act(_ -> known.ask(new Puppet.Note("hello"))))));
        });
    }

    @Test
    void messagesToAChildStayInOrderWhileItsParentKeepsRestarting() {
        Seeds.forEach(Depth.scaled(50), seed -> {
            Simulation.run(seed, new MemoryJournal(), sim -> {
                var script = new Script();
                var other = sim.system().actor(PuppetRef.spec(new Script()));
                var parentsScript = new Script();
                parentsScript.onStart = ctx -> {
                    other.ask(new Puppet.Note("before"));
                    ctx.actor("child", PuppetRef.spec(script));
                    other.ask(new Puppet.Note("after"));
                };
                var parent = PuppetRef.spec(parentsScript);
                var first = sim.system().actor("parent", parent);
                var known = fromAState(sim.system(), (PuppetRef)
                        first.ask(new Puppet.Compute(ctx -> ctx.actor("child", PuppetRef.spec(script)))));
                var sender = sim.system().actor("sender", PuppetRef.spec(new Script()));
                for (int i = 0; i < 20; i++) {
                    int next = 10 * i;
                    for (int each = next; each < next + 10; each++) {
                        var note = new Puppet.Note("%03d".formatted(each));
                        sender.send(new Puppet.Act(ctx -> known.send(note)));
                    }
                    sim.system().stop(sim.system().actor("parent", parent));
                    sim.system().actor("parent", parent);
                    sim.runUntilIdle();
                }
                assertThat(script.log().stream().filter(each -> !each.contains("#")))
                        .isNotEmpty()
                        .isSorted();
            });
        });
    }

    @Test
    void aSuccessorIsWatchedSeparatelyFromTheActorBehindAStoredRef() {
        Simulation.run(1, journal, sim -> {
            var inner = sim.system().actor("ear", EarRef.spec()).ask(new Ear.Inner());
            sim.system().actor("contacts", ContactsRef.spec()).ask(new Contacts.Keep("inner", inner));
        });
        Simulation.run(2, journal, sim -> {
            var known = sim.system().actor("contacts", ContactsRef.spec()).ask(new Contacts.Find("inner"));
            var script = new Script();
            var parent = sim.system().actor("ear", PuppetRef.spec(script));
            parent.ask(new Puppet.Act(ctx -> {
                ctx.actor("inner", EarRef.spec());
                ctx.watch(known, new Puppet.Note("the first is gone"));
                ctx.stop(known);
                ctx.watch(ctx.actor("inner", EarRef.spec()), new Puppet.Note("the next is gone"));
            }));
            sim.runUntilIdle();
            parent.ask(new Puppet.Act(ctx -> ctx.stop(known)));
            sim.runUntilIdle();

            assertThat(script.log()).containsExactly("start#1", "the first is gone", "the next is gone");
        });
    }

    @Test
    void anAskCycleThroughStoredRefsIsDetected() {
        Simulation.run(1, journal, sim -> {
            var one = sim.system().actor("one", PuppetRef.spec(new Script()));
            var other = sim.system().actor("other", PuppetRef.spec(new Script()));
            var knownOne = fromAState(sim.system(), one);
            var knownOther = fromAState(sim.system(), other);
            for (var back : List.of(one, knownOne)) {
                var askBack = new Puppet.Act(ctx -> back.ask(new Puppet.Note("circle")));
                assertThatThrownBy(() -> one.ask(new Puppet.Act(ctx -> knownOther.ask(askBack))))
                        .hasRootCauseInstanceOf(AskCycleException.class);
            }
        });
    }

    @Test
    void aStoredReplyToSurvivesARestartOfItsActor() {
        try (var system = system()) {
            var contacts = system.actor("contacts", ContactsRef.spec());
            var told = contacts.askAsync(new Contacts.Wait());
            contacts.send(new Contacts.Fail());
            contacts.send(new Contacts.TellAsker("after all"));

            assertThat(told.join()).isEqualTo("after all");
        }
    }

    @Test
    void aStoredRefToAnUnnamedActorSurvivesAnActorRestartOnly() {
        try (var system = system()) {
            var contacts = system.actor("contacts", ContactsRef.spec());
            var ear = system.actor(EarRef.spec());
            contacts.ask(new Contacts.Keep("ear", ear));
            contacts.send(new Contacts.Fail());
            contacts.ask(new Contacts.Tell("after all"));

            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(ear.ask(new Ear.All())).containsExactly("after all"));
        }
        try (var system = system()) {
            var other = system.actor(EarRef.spec());
            var contacts = system.actor("contacts", ContactsRef.spec());
            contacts.ask(new Contacts.Like(other, 1));
            var known = contacts.ask(new Contacts.Find("ear"));
            assertThat(known.path()).isEqualTo(other.path());
            assertThat(known).isNotEqualTo(other);
            assertThatThrownBy(() -> known.ask(new Ear.All())).isInstanceOf(ActorStoppedException.class);
        }
    }

    @Test
    void aStoredReplyToDoesNotOutliveItsSystem() {
        try (var system = system()) {
            var contacts = system.actor("contacts", ContactsRef.spec());
            var _ = contacts.askAsync(new Contacts.Wait());
            contacts.ask(new Contacts.Tell(""));
        }
        try (var system = system()) {
            var letters = new ConcurrentLinkedQueue<SystemEvent.DeadLetter>();
            system.events().subscribe(SystemEvent.DeadLetter.class, letters::add);
            system.actor("contacts", ContactsRef.spec()).ask(new Contacts.TellAsker("too late"));
            await().atMost(TIMEOUT).until(() -> !letters.isEmpty());
            assertThat(letters.element().message()).isEqualTo("too late");
        }
    }
}
