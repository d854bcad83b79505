package dev.casty.tests.routing;

import dev.casty.cluster.quorum.ReplicatedName;
import dev.casty.cluster.quorum.Shard;
import java.util.List;
import java.util.stream.LongStream;

/** Finds keys by their shard in a shared journal. */
final class Notebooks {
    private Notebooks() {}

    /** Returns this key, followed by larger ones of the same shard. */
    static List<Long> neighbors(long first, int count) {
        var shard = shardOf(first);
        return LongStream.iterate(first, key -> key + 1)
                .filter(key -> shardOf(key).equals(shard))
                .limit(count)
                .boxed()
                .toList();
    }

    private static Shard shardOf(long key) {
        return ReplicatedName.ofShared("notebook-" + key).shard();
    }
}
