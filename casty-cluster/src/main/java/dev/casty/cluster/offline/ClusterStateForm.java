package dev.casty.cluster.offline;

import dev.casty.cluster.hosting.PlainEntries;
import dev.casty.cluster.hosting.ShardedEntry;
import dev.casty.cluster.messaging.ActorPaths;
import dev.casty.cluster.replicated.eventual.VersionStore;
import dev.casty.cluster.replicated.quorum.OfflineReplica;
import dev.casty.cluster.replicated.quorum.ReplicaState;
import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.cluster.shard.ShardedName;
import dev.casty.cluster.sharedjournal.SharedStateStore;
import dev.casty.cluster.sharedjournal.admission.ClusterRenaming;
import dev.casty.cluster.wire.MalformedException;
import dev.casty.codec.CodecException;
import dev.casty.journal.Entry;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.storage.journal.RestoredJournal;
import dev.casty.runtime.storage.journal.StateConverter;
import dev.casty.runtime.storage.journal.StateForm;
import dev.casty.runtime.storage.journal.StoredStates;
import dev.casty.runtime.storage.journal.TargetJournalKind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Lets offline tools, such as the journal CLI, read and edit the records that cluster nodes write to their journals:
 * replicas of actors and node metadata.
 */
public final class ClusterStateForm implements StateForm {
    /** Excludes actors without replicas, which are stored under their paths in the plain format. */
    @Override
    public boolean covers(String key) {
        return isShared(key) || (!key.startsWith("/") && !ActorPaths.isClusterPath(key));
    }

    /** A shared journal stores actors in the replicated format, but without replica positions. */
    private static boolean isShared(String key) {
        return ShardedName.isKey(key) && ShardedName.parse(key).isShared();
    }

    @Override
    public @Nullable String path(String key) {
        if (isShared(key)) {
            return key;
        }
        return isVersioned(key)
                ? key.substring(VersionStore.PREFIX.length())
                : key.startsWith(OfflineReplica.PREFIX) ? key.substring(OfflineReplica.PREFIX.length()) : null;
    }

    private static boolean isVersioned(String key) {
        return key.startsWith(VersionStore.PREFIX);
    }

    @Override
    public List<Entry> read(String key, List<Entry> journaled) {
        return parse(() -> ShardedEntry.unwrap(replicaEntries(key, journaled)));
    }

    private static List<Entry> replicaEntries(String key, List<Entry> journaled) {
        if (isShared(key)) {
            return SharedStateStore.withoutTimes(journaled);
        }
        return isVersioned(key)
                ? VersionStore.decode(journaled).entries()
                : OfflineReplica.read(journaled).entries();
    }

    /** Runs a reader on untrusted bytes, and reports malformed input as a {@link CodecException}. */
    static <T extends @Nullable Object> T parse(Supplier<T> reader) {
        try {
            return reader.get();
        } catch (MalformedException | IndexOutOfBoundsException e) {
            throw new CodecException("not a valid cluster record: " + e.getMessage(), e);
        }
    }

    @Override
    public Entry next(String key, List<Entry> journaled, Entry entry) {
        return parse(() -> {
            var wrapped = ShardedEntry.wrap(entry.kind(), entry.payload(), specOf(replicaEntries(key, journaled)));
            if (isShared(key)) {
                return withWakeTime(wrapped, wrapped);
            }
            return withWakeTime(
                    isVersioned(key) ? nextVersion(journaled, wrapped) : OfflineReplica.next(journaled, wrapped),
                    wrapped);
        });
    }

    @Override
    public boolean isReplicated(String key) {
        return isVersioned(key) || key.startsWith(OfflineReplica.PREFIX);
    }

    @Override
    public Entry nextForAll(String key, SequencedMap<String, OpenJournal> journals, Entry entry) {
        return parse(() -> {
            new NewestReplicaCheck(journals).require(key);
            var journaled =
                    new ArrayList<>(journals.firstEntry().getValue().read(key).entries());
            var next = next(key, journaled, entry);
            if (next.kind() == Entry.Kind.SNAPSHOT) {
                return next;
            }
            journaled.add(next);
            return entryOf(OfflineReplica.read(journaled));
        });
    }

    /** Returns a journal entry that contains a complete replica and its wake time. */
    static Entry entryOf(ReplicaState state) {
        var whole = OfflineReplica.entryOf(state);
        return state.entries().isEmpty()
                ? whole
                : withWakeTime(whole, state.entries().getLast());
    }

    /** Returns the spec of a non-empty state. A child has none before its first snapshot, so it gets only its type. */
    static EncodedSpec specOf(List<Entry> replica) {
        return ShardedEntry.lacksSpec(replica)
                ? PlainEntries.encodedSpec(ShardedEntry.unwrap(replica))
                : Objects.requireNonNull(ShardedEntry.encodedSpec(replica), "spec");
    }

    /**
     * Prefixes a journal entry with the wake time of the last entry inside it, where the journal can't see that time.
     */
    static Entry withWakeTime(Entry journaled, Entry last) {
        long wakeMillis = ShardedEntry.wakeMillis(last);
        return wakeMillis == WakeTime.NEVER
                ? journaled
                : new Entry(journaled.kind(), WakeTime.put(wakeMillis, journaled.payload()));
    }

    /**
     * Returns the successor of this journal's version. Its author is random and makes no other change, so no different
     * state can have the same version.
     */
    private static Entry nextVersion(List<Entry> journaled, Entry entry) {
        var last = VersionStore.decode(journaled);
        long author = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
        var version = last.version().incremented(author, System.currentTimeMillis());
        return VersionStore.entryOf(last.with(entry, version));
    }

    @Override
    public List<String> rescue(List<OpenJournal> journals, boolean apply) {
        return parse(() -> new ClusterRescue(journals).run(apply));
    }

    @Override
    public List<String> restore(List<RestoredJournal> journals, RandomGenerator random, Instant now) {
        return parse(() -> new ClusterRestore(journals).run(random, now));
    }

    @Override
    public boolean renameCluster(OpenJournal journal, String from, String to) {
        ClusterRenaming.rename(journal, from, to);
        return true;
    }

    @Override
    public StateConverter converter(List<StoredStates> journals, TargetJournalKind home) {
        return parse(() -> new ClusterStateConverter(journals, home));
    }

    @Override
    public String advice(String key) {
        if (isShared(key)) {
            return "Stop all nodes first: a node that has the actor in memory would reject the change.";
        }
        return isVersioned(key)
                ? "The other replicas adopt this change when the nodes restart. Don't repeat it in their journals."
                : "Repeat this in the journals of its other replicas before you restart any of these nodes. Otherwise"
                        + " the replicas with the older state may outvote this one.";
    }
}
