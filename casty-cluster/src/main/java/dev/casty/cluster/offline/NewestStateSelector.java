package dev.casty.cluster.offline;

import static dev.casty.cluster.replicated.quorum.OfflineReplica.nameOf;

import dev.casty.cluster.directory.OfflineBindings;
import dev.casty.cluster.offline.StaleReplicaDetector.Verdict;
import dev.casty.cluster.replicated.eventual.VersionStore;
import dev.casty.cluster.replicated.quorum.OfflineReplica;
import dev.casty.cluster.replicated.quorum.ReplicaHead;
import dev.casty.cluster.replicated.quorum.ReplicaState;
import dev.casty.cluster.replicated.versions.VectorVersion.Relation;
import dev.casty.cluster.shard.Shard;
import dev.casty.journal.Entry;
import dev.casty.journal.Stored;
import dev.casty.runtime.storage.journal.StateConverter.Warning;
import dev.casty.runtime.storage.journal.StoredStates;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Selects the newest state of an actor from the journals of several stopped nodes, by the same rules as a running
 * cluster.
 */
final class NewestStateSelector {
    private static final int MAX_EXAMPLES = 5;

    private final List<StoredStates> journals;
    private final StaleReplicaDetector stale;
    private final Map<String, Warning> warnings = new TreeMap<>();

    NewestStateSelector(List<StoredStates> journals) {
        this.journals = journals;
        stale = new StaleReplicaDetector(journals.stream()
                .<Function<String, Stored>>map(each -> each::read)
                .toList());
        // A journal can't be read while it is being iterated, so the baselines are read in advance.
        shardsWithReplicas(journals).forEach(stale::assignmentOf);
    }

    private static Set<Shard> shardsWithReplicas(List<StoredStates> journals) {
        var shards = new HashSet<Shard>();
        for (var each : journals) {
            each.anyKeyMatches(key -> {
                if (key.startsWith(OfflineReplica.PREFIX)) {
                    shards.add(nameOf(key).shard());
                }
                return false; // visits all keys
            });
        }
        return shards;
    }

    /** Returns the warnings about the states selected so far, sorted by their text. */
    List<Warning> warnings() {
        return List.copyOf(warnings.values());
    }

    private void warn(String warning, String path) {
        var before = warnings.getOrDefault(warning, new Warning(warning, 0, List.of()));
        var examples =
                Stream.concat(before.examples().stream(), Stream.of(path)).limit(MAX_EXAMPLES);
        warnings.put(warning, new Warning(warning, before.count() + 1, examples.toList()));
    }

    /** Returns whether an earlier journal has this key, in which case its state has already been selected. */
    boolean isInEarlierJournal(int journal, String key) {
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
    List<Entry> newestReplica(int journal, String key, Stored stored) {
        var name = nameOf(key);
        var newest = ReplicaState.EMPTY;
        var heads = new HashMap<Integer, ReplicaHead>();
        for (int index = journal; index < journals.size(); index++) {
            var entries = (index == journal ? stored : journals.get(index).read(key)).entries();
            if (!entries.isEmpty()) {
                var replica = OfflineReplica.read(entries);
                heads.put(index, replica.head());
                newest = replica.head().compareTo(newest.head()) > 0 ? replica : newest;
            }
        }
        var shard = name.shard();
        var verdict = stale.judge(shard, heads);
        if (verdict == Verdict.DELETED) {
            return List.of();
        } else if (heads.size() < shard.replicas() - shard.requiredAcks() + 1) {
            warn("may lack the last changes, because too few of their replicas are here", name.key());
        } else if (verdict == Verdict.POSSIBLY_DELETED) {
            warn("may have been deleted, because only stale replicas of them are here", name.key());
        }
        return newest.entries();
    }

    /** Returns the entries of the newest replica or version in any journal, without a warning if it is stale. */
    List<Entry> peek(String key) {
        var found = journals.stream().map(each -> each.read(key).entries()).filter(each -> !each.isEmpty());
        if (key.startsWith(OfflineReplica.PREFIX)) {
            return found.map(OfflineReplica::read)
                    .max(Comparator.comparing(ReplicaState::head))
                    .orElse(ReplicaState.EMPTY)
                    .entries();
        }
        return found.map(VersionStore::decode)
                .reduce((one, other) -> other.version().isLaterThan(one.version()) ? other : one)
                .map(newest -> newest.entries())
                .orElse(List.of());
    }

    /** Returns the entries of the newest {@code ONE} version. Among concurrent versions, the last write wins. */
    List<Entry> newestVersion(int journal, String key, Stored stored) {
        var newest = VersionStore.decode(stored.entries());
        boolean diverged = false;
        for (var other : others(journal, key)) {
            var version = VersionStore.decode(other.entries());
            var relation = version.version().relationTo(newest.version());
            diverged |= relation == Relation.CONCURRENT;
            if (relation == Relation.NEWER
                    || (relation == Relation.CONCURRENT && version.version().isLaterThan(newest.version()))) {
                newest = version;
            }
        }
        if (diverged) {
            warn(
                    "were changed on both sides of a partition, and lose the changes of one side",
                    key.substring(VersionStore.PREFIX.length()));
        }
        return newest.entries();
    }

    /**
     * Returns the state of an actor without replicas. Only one node has it, unless it was created on both sides of a
     * partition.
     */
    Stored unreplicatedState(int journal, String key, Stored stored, String name, List<OfflineBindings> bindings) {
        var chosen = stored;
        var others = others(journal, key);
        if (!others.isEmpty()) {
            long version = -1;
            for (int index = journal; index < journals.size(); index++) {
                var binding = bindings.get(index).find(name);
                if (binding != null && binding.isHere() && binding.version() > version) {
                    version = binding.version();
                    chosen = index == journal ? stored : journals.get(index).read(key);
                }
            }
            if (version < 0) {
                warn("have a state on several nodes, and only the one in the first journal is copied", key);
            }
        }
        return chosen;
    }
}
