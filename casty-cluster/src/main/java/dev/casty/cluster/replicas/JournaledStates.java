package dev.casty.cluster.replicas;

import dev.casty.cluster.admission.ClusterRenaming;
import dev.casty.cluster.replication.JournaledCopy;
import dev.casty.cluster.replication.ReplicaName;
import dev.casty.cluster.replication.SharedStates;
import dev.casty.cluster.routing.ActorPaths;
import dev.casty.cluster.wire.MalformedException;
import dev.casty.codec.CodecException;
import dev.casty.journal.Entry;
import dev.casty.journal.OpenJournal;
import dev.casty.runtime.journal.Home;
import dev.casty.runtime.journal.StateForm;
import dev.casty.runtime.journal.StateMoves;
import dev.casty.runtime.journal.StoredStates;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets offline tools, such as the journal CLI, read and edit the records that cluster nodes write to their journals:
 * replicas of actors and node metadata.
 */
public final class JournaledStates implements StateForm {
    /** Excludes actors without replicas, which are stored under their paths in the plain format. */
    @Override
    public boolean covers(String key) {
        return isShared(key) || !key.startsWith("/") && !ActorPaths.isOfCluster(key);
    }

    /** A shared journal stores actors in the replicated format, but without replica positions. */
    private static boolean isShared(String key) {
        return ReplicaName.isKey(key) && ReplicaName.parse(key).isShared();
    }

    @Override
    public @Nullable String path(String key) {
        if (isShared(key)) {
            return key;
        }
        return isVersioned(key)
                ? key.substring(UncoordinatedStore.PREFIX.length())
                : key.startsWith(JournaledCopy.PREFIX) ? key.substring(JournaledCopy.PREFIX.length()) : null;
    }

    private static boolean isVersioned(String key) {
        return key.startsWith(UncoordinatedStore.PREFIX);
    }

    @Override
    public List<Entry> read(String key, List<Entry> journaled) {
        return parse(() -> ReplicatedEntry.unwrap(copy(key, journaled)));
    }

    private static List<Entry> copy(String key, List<Entry> journaled) {
        if (isShared(key)) {
            return journaled.stream().map(SharedStates::withoutTime).toList();
        }
        return isVersioned(key)
                ? UncoordinatedStore.copyOf(journaled).entries()
                : JournaledCopy.read(journaled).entries();
    }

    /** Runs a reader on untrusted bytes, and reports malformed input as a {@link CodecException}. */
    static <T extends @Nullable Object> T parse(Supplier<T> reading) {
        try {
            return reading.get();
        } catch (MalformedException | IndexOutOfBoundsException e) {
            throw new CodecException("not a valid cluster record: " + e.getMessage(), e);
        }
    }

    @Override
    public Entry next(String key, List<Entry> journaled, Entry entry) {
        return parse(() -> {
            var made = Objects.requireNonNull(ReplicatedEntry.encodedSpec(copy(key, journaled)), "spec");
            var wrapped = ReplicatedEntry.wrap(entry.kind(), entry.payload(), made);
            if (isShared(key)) {
                return wrapped;
            }
            return isVersioned(key) ? nextVersion(journaled, wrapped) : JournaledCopy.next(journaled, wrapped);
        });
    }

    /**
     * Returns the successor of this journal's version. Its author is random and makes no other change, so no different
     * state can have the same version.
     */
    private static Entry nextVersion(List<Entry> journaled, Entry entry) {
        var last = UncoordinatedStore.copyOf(journaled);
        long author = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
        var version = last.version().changed(author, System.currentTimeMillis());
        return UncoordinatedStore.entryOf(last.with(entry, version));
    }

    @Override
    public List<String> rescue(List<OpenJournal> journals, boolean changes) {
        return parse(() -> new Rescue(journals).run(changes));
    }

    @Override
    public boolean renameCluster(OpenJournal journal, String from, String to) {
        ClusterRenaming.rename(journal, from, to);
        return true;
    }

    @Override
    public StateMoves moves(List<StoredStates> journals, Home home) {
        return parse(() -> new ClusterMoves(journals, home));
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
