package dev.casty.cluster.offline;

import static dev.casty.cluster.replicated.quorum.OfflineReplica.nameOf;

import dev.casty.cluster.offline.StaleReplicaDetector.Verdict;
import dev.casty.cluster.replicated.eventual.VersionStore;
import dev.casty.cluster.replicated.quorum.OfflineReplica;
import dev.casty.cluster.replicated.quorum.ReplicaHead;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.Stored;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Checks that the first of a stopped cluster's journals has the newest replica of an actor and of its descendants. An
 * offline edit outranks all other replicas, so an edit of a stale one would undo acknowledged changes.
 */
final class NewestReplicaCheck {
    private final List<String> names;
    private final List<OpenJournal> journals;
    private final StaleReplicaDetector stale;

    NewestReplicaCheck(SequencedMap<String, OpenJournal> byName) {
        names = List.copyOf(byName.keySet());
        journals = List.copyOf(byName.values());
        stale = new StaleReplicaDetector(journals.stream()
                .<Function<String, Stored>>map(each -> each::read)
                .toList());
    }

    /** Throws an {@link IllegalStateException} unless the state under this key may be edited. */
    void require(String key) {
        var family = journals.stream()
                .flatMap(each -> each.keys().stream())
                .filter(each -> each.equals(key) || each.startsWith(key + "/"))
                .distinct()
                .sorted();
        if (key.startsWith(VersionStore.PREFIX)) {
            family.forEach(this::requireNewestVersion);
        } else if (isDeleted(key)) {
            throw new IllegalStateException("these journals have only stale replicas of "
                    + nameOf(key).key() + ". Either the actor was deleted, or a node's journal is missing");
        } else {
            family.filter(each -> !isDeleted(each)).forEach(this::requireNewestHead);
        }
    }

    private void requireNewestVersion(String key) {
        var path = key.substring(VersionStore.PREFIX.length());
        var versions = journals.stream()
                .map(each -> VersionStore.decode(each.read(key).entries()).version())
                .toList();
        int newest = IntStream.range(0, versions.size())
                .filter(each -> versions.stream().allMatch(versions.get(each)::includes))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the replicas of " + path
                        + " have diverged. Run all nodes until they have resolved the conflict, then try again"));
        requireFirst(newest, path);
    }

    private void requireNewestHead(String key) {
        var newest = Collections.max(heads(key).entrySet(), Map.Entry.comparingByValue());
        requireFirst(newest.getKey(), nameOf(key).key());
    }

    private void requireFirst(int newest, String path) {
        if (newest != 0) {
            throw new IllegalStateException(names.get(newest) + " has a newer replica of " + path + " than "
                    + names.getFirst() + ". Name it first, or run all nodes until they have caught up");
        }
    }

    private boolean isDeleted(String key) {
        return stale.judge(nameOf(key).shard(), heads(key)) != Verdict.CURRENT;
    }

    /** Returns the head of each replica, in the order of the journals. */
    private Map<Integer, ReplicaHead> heads(String key) {
        var heads = new TreeMap<Integer, ReplicaHead>();
        for (int index = 0; index < journals.size(); index++) {
            var entries = journals.get(index).read(key).entries();
            if (!entries.isEmpty()) {
                heads.put(index, OfflineReplica.read(entries).head());
            }
        }
        return heads;
    }
}
