package dev.casty.cluster.replicas;

import dev.casty.cluster.directory.JournaledBindings;
import dev.casty.cluster.replicas.StaleReplicas.Verdict;
import dev.casty.cluster.replication.Copy;
import dev.casty.cluster.replication.Head;
import dev.casty.cluster.replication.JournaledCopy;
import dev.casty.cluster.replication.ReplicaName;
import dev.casty.cluster.replication.Shard;
import dev.casty.cluster.versions.Version.Relation;
import dev.casty.journal.Entry;
import dev.casty.journal.Stored;
import dev.casty.runtime.journal.StoredStates;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Selects the newest state of an actor from the journals of several stopped nodes, by the same rules as a running
 * cluster.
 */
final class Newest {
    private static final int FIRST = 5;

    private final List<StoredStates> journals;
    private final StaleReplicas stale;
    private final Map<String, Count> doubts = new TreeMap<>();

    /** The number of actors that a warning applies to, and the first few of them. */
    static final class Count {
        long all;
        final List<String> first = new ArrayList<>();
    }

    Newest(List<StoredStates> journals) {
        this.journals = journals;
        stale = new StaleReplicas(journals.stream()
                .<Function<String, Stored>>map(each -> each::read)
                .toList());
        // A journal can't be read while it is being iterated, so the baselines are read in advance.
        shardsWithReplicas(journals).forEach(stale::prepare);
    }

    private static Set<Shard> shardsWithReplicas(List<StoredStates> journals) {
        var shards = new HashSet<Shard>();
        for (var each : journals) {
            each.has(key -> {
                if (key.startsWith(JournaledCopy.PREFIX)) {
                    shards.add(nameOf(key).shard());
                }
                return false; // visits all keys
            });
        }
        return shards;
    }

    private static ReplicaName nameOf(String replicaKey) {
        return ReplicaName.parse(replicaKey.substring(JournaledCopy.PREFIX.length()));
    }

    /** Returns the warnings about the states selected so far, by their text. */
    Map<String, Count> doubts() {
        return doubts;
    }

    private void doubt(String what, String path) {
        var count = doubts.computeIfAbsent(what, any -> new Count());
        count.all++;
        if (count.first.size() < FIRST) {
            count.first.add(path);
        }
    }

    /** Returns whether an earlier journal has this key, in which case its state has already been selected. */
    boolean wasFound(int journal, String key) {
        return journals.subList(0, journal).stream()
                .anyMatch(each -> !each.read(key).entries().isEmpty());
    }

    private List<Stored> others(int journal, String key) {
        return journals.subList(journal + 1, journals.size()).stream()
                .map(each -> each.read(key))
                .filter(each -> !each.entries().isEmpty())
                .toList();
    }

    /** Returns the entries of an actor's newest replica, or none if the actor was deleted. */
    List<Entry> copy(int journal, String key, Stored stored) {
        var name = nameOf(key);
        var newest = Copy.NOTHING;
        var heads = new HashMap<Integer, Head>();
        for (int at = journal; at < journals.size(); at++) {
            var entries = (at == journal ? stored : journals.get(at).read(key)).entries();
            if (!entries.isEmpty()) {
                var copy = JournaledCopy.read(entries);
                heads.put(at, copy.head());
                newest = copy.head().compareTo(newest.head()) > 0 ? copy : newest;
            }
        }
        var shard = name.shard();
        var verdict = stale.judge(shard, heads);
        if (verdict == Verdict.DELETED) {
            return List.of();
        } else if (heads.size() < shard.replicas() - shard.needed() + 1) {
            doubt("may lack the last changes, because too few of their replicas are here", name.key());
        } else if (verdict == Verdict.POSSIBLY_DELETED) {
            doubt("may have been deleted, because only stale replicas of them are here", name.key());
        }
        return newest.entries();
    }

    /** Returns the entries of the newest {@code ONE} version. Among concurrent versions, the last write wins. */
    List<Entry> version(int journal, String key, Stored stored) {
        var newest = UncoordinatedStore.copyOf(stored.entries());
        boolean apart = false;
        for (var other : others(journal, key)) {
            var version = UncoordinatedStore.copyOf(other.entries());
            var relation = version.version().to(newest.version());
            apart |= relation == Relation.CONCURRENT;
            if (relation == Relation.NEWER
                    || relation == Relation.CONCURRENT && version.version().isLaterThan(newest.version())) {
                newest = version;
            }
        }
        if (apart) {
            doubt(
                    "were changed on both sides of a partition, and lose the changes of one side",
                    key.substring(UncoordinatedStore.PREFIX.length()));
        }
        return newest.entries();
    }

    /**
     * Returns the state of an actor without replicas. Only one node has it, unless it was created on both sides of a
     * partition.
     */
    Stored only(int journal, String key, Stored stored, String name, List<JournaledBindings> bindings) {
        var chosen = stored;
        var others = others(journal, key);
        if (!others.isEmpty()) {
            long version = -1;
            for (int at = journal; at < journals.size(); at++) {
                var binding = bindings.get(at).find(name);
                if (binding != null && binding.isHere() && binding.version() > version) {
                    version = binding.version();
                    chosen = at == journal ? stored : journals.get(at).read(key);
                }
            }
            if (version < 0) {
                doubt("have a state on several nodes, and only the one in the first journal is copied", key);
            }
        }
        return chosen;
    }
}
