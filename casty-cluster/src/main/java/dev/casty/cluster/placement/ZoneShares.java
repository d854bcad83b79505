package dev.casty.cluster.placement;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;

/**
 * Computes how many shards a store holds if each shard is spread over the zones as evenly as their sizes allow, and the
 * stores are otherwise loaded equally. Zones win over balance: of three zones, the smallest still holds every shard.
 */
final class ZoneShares {
    private ZoneShares() {}

    /**
     * Returns the fair share of a store in each zone.
     *
     * @param sizes the number of stores in each zone
     * @param holders the number of stores that hold each shard, at most their total
     */
    static Map<String, Integer> of(Map<String, Integer> sizes, int shards, int holders) {
        int mostInOneZone = leastThatReaches(holders, most -> sum(sizes, size -> Math.min(size, most)));
        var bounds = new Bounds(shards, mostInOneZone);
        int level = leastThatReaches(shards * holders, load -> sum(sizes, size -> bounds.total(size, load)));
        var shares = new TreeMap<String, Integer>();
        sizes.forEach((zone, size) -> shares.put(zone, Math.ceilDiv(bounds.total(size, level), size)));
        return shares;
    }

    /** A zone holds each shard {@code most} times or once less, unless it has too few stores. */
    private record Bounds(int shards, int most) {
        /** Returns what a zone holds in total if its stores come as close to a load as these bounds allow. */
        int total(int size, int load) {
            return Math.clamp((long) size * load, shards * Math.min(size, most - 1), shards * Math.min(size, most));
        }
    }

    private static int leastThatReaches(int target, IntUnaryOperator function) {
        int argument = 1;
        while (function.applyAsInt(argument) < target) {
            argument++;
        }
        return argument;
    }

    private static int sum(Map<String, Integer> sizes, IntUnaryOperator ofSize) {
        return sizes.values().stream().mapToInt(ofSize::applyAsInt).sum();
    }
}
