package dev.casty.cluster.replicas;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.ownership.Lease;
import dev.casty.cluster.transport.Loop;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects at startup whether this node's journal was restored from a backup, and so lacks writes that it has
 * acknowledged. It compares the journal's generation with the one in the coordination store; until then the node
 * neither votes nor acts as a replica. Confined to the event loop unless stated otherwise.
 */
final class JournalTrust {
    private static final Logger LOG = LoggerFactory.getLogger(JournalTrust.class);

    private final long store;
    private final AgingJournal journal;
    private final Loop loop;
    private final Memory authority;
    private final String name;
    private final List<Consumer<Boolean>> waiting = new ArrayList<>();
    private boolean decided;
    private volatile @Nullable String outdated;

    /** The coordination store, which records the generation of each node. */
    interface Memory {
        /** Enables or disables this node's vote. */
        void votes(boolean on);

        /** Reports a register's values from enough voters that no other voter can have a newer value. */
        void recall(String name, Consumer<Collection<Register>> told);

        /** Returns why this store does not match the node's journal, if it doesn't. Thread-safe. */
        default Optional<String> misfit() {
            return Optional.empty();
        }

        void stop();
    }

    /** Disables voting unless the journal is new. The transport must be running before {@link #begin} is called. */
    JournalTrust(long store, AgingJournal journal, Loop loop, Memory authority, String name) {
        this.store = store;
        this.journal = journal;
        this.loop = loop;
        this.authority = authority;
        this.name = name;
        authority.votes(journal.age() == 0);
    }

    void begin() {
        if (journal.age() == 0) {
            trust();
        } else {
            authority.recall(Lease.register(store), this::compare);
        }
    }

    private void compare(Collection<Register> remembered) {
        long newest = remembered.stream()
                .mapToLong(each -> Lease.of(each).age())
                .max()
                .orElse(0);
        if (newest <= journal.age()) {
            trust();
            return;
        }
        var text = "The journal of " + name + " is stale (generation " + journal.age() + ", but the cluster has seen "
                + newest
                + "); it was probably restored from a backup. This node will not host replicated actors or their"
                + " replicas. Restart it to resynchronize from the other nodes";
        LOG.error("{}", text);
        OutdatedStore.mark(journal);
        outdated = text;
        decide();
    }

    private void trust() {
        authority.votes(true);
        decide();
    }

    private void decide() {
        decided = true;
        waiting.forEach(each -> each.accept(outdated == null));
        waiting.clear();
    }

    /** Reports on the event loop whether the journal is current, as soon as that is known. Thread-safe. */
    void whenDecided(Consumer<Boolean> told) {
        loop.execute(() -> {
            if (decided) {
                told.accept(outdated == null);
            } else {
                waiting.add(told);
            }
        });
    }

    /** Returns the error message if the journal is stale or belongs to another coordination store. Thread-safe. */
    Optional<String> outdated() {
        return Optional.ofNullable(outdated).or(authority::misfit);
    }
}
