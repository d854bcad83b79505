package dev.casty.tests.offline;

import dev.casty.cluster.hosting.PlainEntries;
import dev.casty.cluster.hosting.ShardedEntry;
import dev.casty.cluster.offline.ClusterStateForm;
import dev.casty.cluster.replicated.eventual.VersionStore;
import dev.casty.cluster.replicated.quorum.OfflineReplica;
import dev.casty.cluster.replicated.quorum.ReplicaHead;
import dev.casty.cluster.replicated.quorum.ReplicaState;
import dev.casty.cluster.replicated.versions.VectorVersion;
import dev.casty.cluster.replicated.versions.VersionedState;
import dev.casty.journal.Entry;
import dev.casty.journal.WakeTime;
import dev.casty.tests.guarantees.program.Program;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The ways in which a journal wraps the entries that an actor writes. */
enum Framing {
    STANDALONE("", ""),
    REPLICA(OfflineReplica.PREFIX, "quorum-3:"),
    VERSION(VersionStore.PREFIX, "one-3:"),
    SHARED("", "shared:");

    private final String keyPrefix;
    private final String scope;

    Framing(String keyPrefix, String scope) {
        this.keyPrefix = keyPrefix;
        this.scope = scope;
    }

    String path(String localPath) {
        return scope + localPath;
    }

    String key(String localPath) {
        return keyPrefix + path(localPath);
    }

    /** Returns the entries that a node would have written for one of these actors. */
    List<Entry> wrap(String localPath, Map<String, List<Entry>> states) {
        var own = Objects.requireNonNull(states.get(localPath));
        if (this == STANDALONE) {
            return own;
        }
        var root = "/" + Program.topLevel(localPath.substring(1));
        var spec = PlainEntries.encodedSpec(own);
        if (root.equals(localPath) && !PlainEntries.isComplete(spec)) {
            spec = PlainEntries.encodedSpec(states.getOrDefault(root + "/" + Program.CHILD, own));
        }
        // A replicated child has no spec before its first snapshot.
        boolean startsWithSpec = this == SHARED || root.equals(localPath) || !states.containsKey(root);
        var wrapped = new ArrayList<Entry>();
        for (var each : own) {
            wrapped.add(ShardedEntry.wrap(
                    wrapped.isEmpty() && startsWithSpec ? Entry.Kind.SNAPSHOT : each.kind(), each.payload(), spec));
        }
        var journaled = switch (this) {
            case REPLICA -> List.of(OfflineReplica.entryOf(new ReplicaState(new ReplicaHead(1, own.size()), wrapped)));
            case VERSION ->
                List.of(VersionStore.entryOf(
                        new VersionedState(VectorVersion.NONE.incremented(1, 1), own.size(), wrapped)));
            default -> wrapped;
        };
        long wakeMillis = WakeTime.of(own.getLast().payload());
        return journaled.stream()
                .map(each -> new Entry(each.kind(), WakeTime.put(wakeMillis, each.payload())))
                .toList();
    }

    List<Entry> unwrap(String localPath, List<Entry> journaled) {
        return this == STANDALONE ? journaled : new ClusterStateForm().read(key(localPath), journaled);
    }
}
