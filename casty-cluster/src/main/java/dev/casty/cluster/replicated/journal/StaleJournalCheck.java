package dev.casty.cluster.replicated.journal;

import dev.casty.cluster.authority.Register;
import dev.casty.cluster.lease.Lease;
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
public final class StaleJournalCheck {
    private static final Logger LOG = LoggerFactory.getLogger(StaleJournalCheck.class);

    private final long storageId;
    private final GenerationJournal journal;
    private final Loop loop;
    private final CoordinationStore coordinationStore;
    private final String nodeName;
    private final List<Consumer<Boolean>> callbacks = new ArrayList<>();
    private volatile boolean decided;
    private volatile @Nullable String staleReason;

    /** The coordination store, which records the generation of each node. */
    public interface CoordinationStore {
        /** Enables or disables this node's vote. */
        void setVoting(boolean enabled);

        /** Reports a register's values from enough voters that no other voter can have a newer value. */
        void readRegister(String register, Consumer<Collection<Register>> callback);

        /** Returns why this store does not match the node's journal, if it doesn't. Thread-safe. */
        default Optional<String> mismatch() {
            return Optional.empty();
        }

        void stop();
    }

    /** Disables voting unless the journal is new. The transport must be running before {@link #start} is called. */
    public StaleJournalCheck(
            long storageId,
            GenerationJournal journal,
            Loop loop,
            CoordinationStore coordinationStore,
            String nodeName) {
        this.storageId = storageId;
        this.journal = journal;
        this.loop = loop;
        this.coordinationStore = coordinationStore;
        this.nodeName = nodeName;
        coordinationStore.setVoting(journal.generation() == 0);
    }

    public void start() {
        if (journal.generation() == 0) {
            accept();
        } else {
            coordinationStore.readRegister(Lease.register(storageId), this::compare);
        }
    }

    private void compare(Collection<Register> leases) {
        long newest = leases.stream()
                .mapToLong(each -> Lease.of(each).storeGeneration())
                .max()
                .orElse(0);
        if (newest <= journal.generation()) {
            accept();
            return;
        }
        var text = "The journal of " + nodeName + " is stale (generation " + journal.generation()
                + ", but the cluster has seen "
                + newest
                + "); it was probably restored from a backup. This node will not host replicated actors or their"
                + " replicas. Restart it to resynchronize from the other nodes";
        LOG.error("{}", text);
        StaleJournalReset.mark(journal);
        staleReason = text;
        decide();
    }

    private void accept() {
        coordinationStore.setVoting(true);
        decide();
    }

    private void decide() {
        decided = true;
        callbacks.forEach(each -> each.accept(staleReason == null));
        callbacks.clear();
    }

    /** Reports on the event loop whether the journal is current, as soon as that is known. Thread-safe. */
    public void whenDecided(Consumer<Boolean> callback) {
        loop.execute(() -> {
            if (decided) {
                callback.accept(staleReason == null);
            } else {
                callbacks.add(callback);
            }
        });
    }

    /** Returns whether the journal is already known to be current. Thread-safe. */
    public boolean isCurrent() {
        return decided && staleReason == null;
    }

    /** Returns the error message if the journal is stale or belongs to another coordination store. Thread-safe. */
    public Optional<String> problem() {
        return Optional.ofNullable(staleReason).or(coordinationStore::mismatch);
    }
}
