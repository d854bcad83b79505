package dev.casty.cluster.replicated.coordination;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.cluster.authority.Authority;
import dev.casty.cluster.authority.Register;
import dev.casty.cluster.replicated.paxos.VoterConfigStore;
import dev.casty.cluster.simulated.SimulatedLoop;
import dev.casty.cluster.simulated.VirtualScheduler;
import dev.casty.cluster.storage.VoterConfig;
import dev.casty.cluster.transport.ClusterIdentity;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.storage.journal.CallbackReceipt;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A journal is bound to the coordination store that knows its replicas' owners; any other would have them dropped. */
class ExternalAuthorityTest {
    private static final long SECOND = 1_000_000_000;

    private final VirtualScheduler agenda = new VirtualScheduler();
    private final OpenJournal journal = new MemoryJournal().open();
    private final AtomicInteger verified = new AtomicInteger();

    /** An in-memory coordination store. */
    private static final class InMemoryAuthority implements Authority {
        private final Map<String, Register> registers = new HashMap<>();

        @Override
        public CompletableFuture<Register> read(String name) {
            return CompletableFuture.completedFuture(registers.getOrDefault(name, Register.EMPTY));
        }

        @Override
        public CompletableFuture<Register> change(String name, long version, byte[] value) {
            return CompletableFuture.completedFuture(registers.compute(name, (_, known) -> {
                var now = known == null ? Register.EMPTY : known;
                return now.version() == version ? new Register(version + 1, value) : now;
            }));
        }
    }

    private ExternalAuthority verify(Authority authority, ClusterIdentity origin) {
        var external = new ExternalAuthority(
                authority, journal, new SimulatedLoop(agenda), origin, new SplittableRandom(1), "node-1:7100");
        external.verify(verified::incrementAndGet);
        agenda.runUntil(agenda.now() + SECOND);
        return external;
    }

    @Test
    void theSameAuthorityIsAcceptedAfterARestart() {
        var authority = new InMemoryAuthority();
        verify(authority, new ClusterIdentity());

        assertThat(verify(authority, new ClusterIdentity()).mismatch()).isEmpty();
        assertThat(verified).hasValue(2);
    }

    @Test
    void aDifferentAuthorityIsRejected() {
        verify(new InMemoryAuthority(), new ClusterIdentity());

        assertThat(verify(new InMemoryAuthority(), new ClusterIdentity()).mismatch())
                .hasValueSatisfying(text -> assertThat(text).contains("Give it the authority that it had"));
        assertThat(verified).hasValue(1);
    }

    @Test
    void nodesWithDifferentAuthoritiesRejectEachOther() {
        var authority = new InMemoryAuthority();
        var one = new ClusterIdentity();
        var other = new ClusterIdentity();
        var unrelated = new ClusterIdentity();
        verify(authority, one);
        verify(authority, other);
        new ExternalAuthority(
                        new InMemoryAuthority(),
                        new MemoryJournal().open(),
                        new SimulatedLoop(agenda),
                        unrelated,
                        new SplittableRandom(2),
                        "node-2:7100")
                .verify(() -> {});

        assertThat(one.isCompatibleWith(other)).isTrue();
        assertThat(one.isCompatibleWith(unrelated)).isFalse();
    }

    @Test
    void aJournalFromAClusterWithFoundersIsRejected() {
        var entry = VoterConfigStore.entryOf(VoterConfig.of(List.of(1L)));
        journal.append(VoterConfigStore.KEY, 1, entry.kind(), entry.payload(), CallbackReceipt.IGNORED);

        assertThatThrownBy(() -> verify(new InMemoryAuthority(), new ClusterIdentity()))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("leave authority(...) out");
    }

    @Test
    void foundersRejectAJournalFromAClusterWithAnAuthority() {
        verify(new InMemoryAuthority(), new ClusterIdentity());

        assertThatThrownBy(() -> ExternalAuthority.requireNone(journal, "node-1:7100"))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("configure authority(...) as before");
    }
}
