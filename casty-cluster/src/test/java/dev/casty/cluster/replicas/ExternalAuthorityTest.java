package dev.casty.cluster.replicas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.cluster.authority.Authority;
import dev.casty.cluster.authority.Register;
import dev.casty.cluster.authority.register.Charter;
import dev.casty.cluster.authority.register.Charters;
import dev.casty.cluster.simulated.Agenda;
import dev.casty.cluster.simulated.SimulatedLoop;
import dev.casty.cluster.transport.Origin;
import dev.casty.journal.MemoryJournal;
import dev.casty.journal.OpenJournal;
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

    private final Agenda agenda = new Agenda();
    private final OpenJournal journal = new MemoryJournal().open();
    private final AtomicInteger begun = new AtomicInteger();

    /** An in-memory coordination store. */
    private static final class Registers implements Authority {
        private final Map<String, Register> registers = new HashMap<>();

        @Override
        public CompletableFuture<Register> read(String name) {
            return CompletableFuture.completedFuture(registers.getOrDefault(name, Register.EMPTY));
        }

        @Override
        public CompletableFuture<Register> change(String name, long version, byte[] value) {
            return CompletableFuture.completedFuture(registers.compute(name, (any, known) -> {
                var now = known == null ? Register.EMPTY : known;
                return now.version() == version ? new Register(version + 1, value) : now;
            }));
        }
    }

    private ExternalAuthority begin(Authority authority, Origin origin) {
        var begins = new ExternalAuthority(
                authority, journal, new SimulatedLoop(agenda), origin, new SplittableRandom(1), "node-1:7100");
        begins.begin(begun::incrementAndGet);
        agenda.runUntil(agenda.now() + SECOND);
        return begins;
    }

    @Test
    void theSameAuthorityIsAcceptedAfterARestart() {
        var authority = new Registers();
        begin(authority, new Origin());

        assertThat(begin(authority, new Origin()).misfit()).isEmpty();
        assertThat(begun).hasValue(2);
    }

    @Test
    void aDifferentAuthorityIsRejected() {
        begin(new Registers(), new Origin());

        assertThat(begin(new Registers(), new Origin()).misfit())
                .hasValueSatisfying(text -> assertThat(text).contains("Give it the authority that it had"));
        assertThat(begun).hasValue(1);
    }

    @Test
    void nodesWithDifferentAuthoritiesRejectEachOther() {
        var authority = new Registers();
        var one = new Origin();
        var other = new Origin();
        var stranger = new Origin();
        begin(authority, one);
        begin(authority, other);
        new ExternalAuthority(
                        new Registers(),
                        new MemoryJournal().open(),
                        new SimulatedLoop(agenda),
                        stranger,
                        new SplittableRandom(2),
                        "node-2:7100")
                .begin(() -> {});

        assertThat(one.fits(other)).isTrue();
        assertThat(one.fits(stranger)).isFalse();
    }

    @Test
    void aJournalFromAClusterWithFoundersIsRejected() {
        var entry = Charters.entryOf(Charter.of(List.of(1L)));
        journal.append(Charters.KEY, 1, entry.kind(), entry.payload(), FailureReceipt.IGNORED);

        assertThatThrownBy(() -> begin(new Registers(), new Origin()))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("leave authority(...) out");
    }

    @Test
    void foundersRejectAJournalFromAClusterWithAnAuthority() {
        begin(new Registers(), new Origin());

        assertThatThrownBy(() -> ExternalAuthority.requireNone(journal, "node-1:7100"))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("configure authority(...) as before");
    }
}
