package dev.casty.tests.refs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.ActorSystem;
import dev.casty.cluster.ClusterSystem;
import dev.casty.journal.MemoryJournal;
import dev.casty.tests.patience.PatientCluster;
import dev.casty.tests.patience.PatientSystem;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Checks that a stored ref still reaches its actor when another system opens the journal at another address. */
class RefsAcrossSystemsTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final MemoryJournal journal = new MemoryJournal();

    private ActorSystem alone() {
        return PatientSystem.builder().journal(journal).build();
    }

    /** Starts a node on a new port. */
    private ClusterSystem node() {
        return ClusterSystem.start(PatientCluster.config().journal(journal).build());
    }

    private void worksIn(List<Supplier<? extends ActorSystem>> systems) {
        try (var system = systems.getFirst().get()) {
            var ear = system.actor("ear", EarRef.spec());
            var contacts = system.actor("contacts", ContactsRef.spec());
            contacts.ask(new Contacts.Keep("ear", ear), PATIENCE);
            contacts.ask(new Contacts.Keep("inner", ear.ask(new Ear.Inner(), PATIENCE)), PATIENCE);
            contacts.ask(new Contacts.Keep("nameless", system.actor(EarRef.spec())), PATIENCE);
            contacts.ask(new Contacts.KeepAll(ear, ear.or(ear), ear.as(Ear.Heard.class), EarsRef.of(ear)), PATIENCE);
            contacts.ask(new Contacts.Like(ear, 1), PATIENCE);
        }
        for (var each : systems.subList(1, systems.size())) {
            try (var system = each.get()) {
                var ear = system.actor("ear", EarRef.spec());
                var inner = ear.ask(new Ear.Inner(), PATIENCE);
                var contacts = system.actor("contacts", ContactsRef.spec());
                contacts.ask(new Contacts.Tell("hello"), PATIENCE);
                await().atMost(PATIENCE)
                        .untilAsserted(() -> assertThat(ear.ask(new Ear.All(), PATIENCE))
                                .isEqualTo(Collections.nCopies(5, "hello")));
                await().atMost(PATIENCE)
                        .untilAsserted(() ->
                                assertThat(inner.ask(new Ear.All(), PATIENCE)).containsExactly("hello"));
                contacts.ask(new Contacts.Dislike(ear), PATIENCE);
                assertThat(contacts.ask(new Contacts.Liked(), PATIENCE)).isEqualTo("[] {}");
                contacts.ask(new Contacts.Like(ear, 1), PATIENCE);
            }
        }
    }

    @Test
    void refsStoredByAStandaloneSystemWorkInACluster() {
        worksIn(List.of(this::alone, this::node, this::node));
    }

    @Test
    void refsSurviveARestartAtAnotherAddress() {
        worksIn(List.of(this::node, this::node, this::node));
    }

    @Test
    void refsStoredByANodeWorkInAStandaloneSystem() {
        worksIn(List.of(this::node, this::alone));
    }
}
