package dev.casty.cluster.replicated.ownership;

import dev.casty.cluster.ownership.OwnershipLog;
import dev.casty.cluster.replicated.quorum.ReplicaStore;
import dev.casty.cluster.shard.Shard;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Describes the replicated actors of shards that have moved, by their number and a few sample names. */
record ReplicaMoveFormat(ReplicaStore store) implements OwnershipLog.Format {
    private static final int MAX_NAMES = 5;

    @Override
    public Optional<String> describe(List<Shard> shards, String circumstances) {
        long count = shards.stream().mapToLong(store::size).sum();
        var noun = count == 1 ? "replicated actor" : "replicated actors";
        return count == 0
                ? Optional.empty()
                : Optional.of(
                        String.format(Locale.ROOT, "%,d %s %s: %s", count, noun, circumstances, names(shards, count)));
    }

    private String names(List<Shard> shards, long count) {
        var names = shards.stream()
                .flatMap(each -> store.keys(each).limit(MAX_NAMES))
                .limit(MAX_NAMES)
                .toList();
        return String.join(", ", names)
                + (count > names.size() ? String.format(Locale.ROOT, ", and %,d more", count - names.size()) : "");
    }
}
