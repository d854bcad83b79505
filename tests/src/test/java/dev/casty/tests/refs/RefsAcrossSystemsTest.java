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
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private final MemoryJournal journal = new MemoryJournal();

    private ActorSystem standalone() {
        return PatientSystem.builder().journal(journal).build();
    }

    /** Starts a node on a new port. */
    private ClusterSystem node() {
        return ClusterSystem.start(PatientCluster.config().journal(journal).build());
    }

    private void assertRefsWorkIn(List<Supplier<? extends ActorSystem>> systems) {
        try (var system = systems.getFirst().get()) {
            var ear = system.actor("ear", EarRef.spec());
            var contacts = system.actor("contacts", ContactsRef.spec());
            contacts.ask(new Contacts.Keep("ear", ear), TIMEOUT);
            contacts.ask(new Contacts.Keep("inner", ear.ask(new Ear.Inner(), TIMEOUT)), TIMEOUT);
            contacts.ask(new Contacts.Keep("nameless", system.actor(EarRef.spec())), TIMEOUT);
            contacts.ask(new Contacts.KeepAll(ear, ear.or(ear), ear.as(Ear.Heard.class), EarsRef.of(ear)), TIMEOUT);
            contacts.ask(new Contacts.Like(ear, 1), TIMEOUT);
        }
        for (var each : systems.subList(1, systems.size())) {
            try (var system = each.get()) {
                var ear = system.actor("ear", EarRef.spec());
                var inner = ear.ask(new Ear.Inner(), TIMEOUT);
                var contacts = system.actor("contacts", ContactsRef.spec());
                contacts.ask(new Contacts.Tell("hello"), TIMEOUT);
                await().atMost(TIMEOUT)
                        .untilAsserted(() ->
                                assertThat(ear.ask(new Ear.All(), TIMEOUT)).isEqualTo(Collections.nCopies(5, "hello")));
                await().atMost(TIMEOUT)
                        .untilAsserted(() ->
                                assertThat(inner.ask(new Ear.All(), TIMEOUT)).containsExactly("hello"));
                contacts.ask(new Contacts.Dislike(ear), TIMEOUT);
                assertThat(contacts.ask(new Contacts.Liked(), TIMEOUT)).isEqualTo("[] {}");
                contacts.ask(new Contacts.Like(ear, 1), TIMEOUT);
            }
        }
    }

    @Test
    void refsStoredByAStandaloneSystemWorkInACluster() {
        assertRefsWorkIn(List.of(this::standalone, this::node, this::node));
    }

    @Test
    void refsSurviveARestartAtAnotherAddress() {
        assertRefsWorkIn(List.of(this::node, this::node, this::node));
    }

    @Test
    void refsStoredByANodeWorkInAStandaloneSystem() {
        assertRefsWorkIn(List.of(this::node, this::standalone));
    }
}
