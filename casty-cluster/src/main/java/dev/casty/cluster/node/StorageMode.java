package dev.casty.cluster.node;

import dev.casty.cluster.authority.Authority;
import dev.casty.cluster.replicated.ReplicatedStorage;
import dev.casty.cluster.sharding.ShardContext;
import dev.casty.cluster.sharding.ShardStorage;
import dev.casty.cluster.sharedjournal.SharedJournalStorage;
import dev.casty.cluster.sharedjournal.SharedJournalView;
import dev.casty.journal.OpenJournal;
import org.jspecify.annotations.Nullable;

/**
 * Where a cluster stores its durable actors, and where it records who owns them. Each node chooses its mode once, when
 * its journal has been opened, and creates its components accordingly.
 */
public sealed interface StorageMode {
    /** Each node has its own journal, and the founders run the coordination store. */
    record WithFounders(@Nullable OpenJournal privateJournal) implements StorageMode {}

    /** Each node has its own journal, and the coordination store is external. */
    record WithAuthority(@Nullable OpenJournal privateJournal, Authority authority) implements StorageMode {}

    /** All nodes share one journal, which is also the coordination store unless another one is configured. */
    record WithSharedJournal(SharedJournalView view, Authority authority) implements StorageMode {
        @Override
        public @Nullable OpenJournal privateJournal() {
            return null;
        }
    }

    /** Chooses the mode from a node's open journal and its configured authority, both of which are optional. */
    static StorageMode of(@Nullable OpenJournal journal, @Nullable Authority authority) {
        if (journal instanceof SharedJournalView view) {
            return new WithSharedJournal(view, authority == null ? Authority.in(view.journal()) : authority);
        }
        return authority == null ? new WithFounders(journal) : new WithAuthority(journal, authority);
    }

    /** Returns the journal that only this node uses, or null if it has none. */
    @Nullable
    OpenJournal privateJournal();

    /** Creates the storage of this mode, and with it the services of sharded actors. Blocks on the journal. */
    default ShardStorage createStorage(ShardContext context) {
        return switch (this) {
            case WithFounders(var journal) -> new ReplicatedStorage(context, journal, null);
            case WithAuthority(var journal, var authority) -> new ReplicatedStorage(context, journal, authority);
            case WithSharedJournal(var view, var authority) -> new SharedJournalStorage(context, view, authority);
        };
    }

    default boolean hasFounders() {
        return this instanceof WithFounders;
    }

    default boolean sharesJournal() {
        return this instanceof WithSharedJournal;
    }
}
