package dev.casty.runtime.storage.readmodel;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.IntToLongFunction;

/**
 * The partitions of a projection that one transaction advances.
 *
 * @param count the number of all partitions
 * @param key the name of the partition key, or an empty string if an event's emitter selects its partition
 * @param positions the id of the last event that each locked partition has passed, by its number; never empty
 * @param handledEvents the stable names of the event classes that any release has had a handler for since the last rebuild
 * @param passedEvents those of the classes whose events it has passed without a handler since then
 * @param ignoredComponents the components that a release has lacked when it applied an event since then
 */
public record LockedPartitions(
        int count,
        String key,
        Map<Integer, Long> positions,
        List<String> handledEvents,
        List<String> passedEvents,
        List<String> ignoredComponents) {
    /** Returns the position of the slowest locked partition. */
    public long start() {
        return Collections.min(positions.values());
    }

    /** Returns a partition's position, or the largest id if it is not locked. */
    public long position(int partition) {
        return positions.getOrDefault(partition, Long.MAX_VALUE);
    }

    /**
     * Returns whether the first event of this transaction is still the next one, given the partitions' current positions. A
     * rebuild or a restore may have moved them back, and another process forward.
     */
    public boolean isStillBefore(long id, IntToLongFunction current) {
        return positions.keySet().stream().allMatch(each -> current.applyAsLong(each) >= position(each))
                && positions.keySet().stream().anyMatch(each -> current.applyAsLong(each) < id);
    }

    /** Returns whether an event belongs to a locked partition that has yet to pass it. */
    public boolean includes(long id, int hash) {
        return id > position(hash % count);
    }
}
