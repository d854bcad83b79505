package dev.casty.tests.routing;

import dev.casty.cluster.shard.Shard;
import dev.casty.cluster.shard.ShardedName;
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
        return ShardedName.ofShared("notebook-" + key).shard();
    }
}
