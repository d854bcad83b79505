package dev.casty.runtime.cell.budget;

import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;

/**
 * Divides a part of the heap among the systems that have no budget of their own. Each may use what the others leave,
 * and at least an equal share. Thread-safe.
 */
public final class HeapShare {
    /** Static, because the heap is common to all systems in the JVM. */
    public static final HeapShare JVM = new HeapShare(Runtime.getRuntime().maxMemory() / 3);

    private final long bytes;
    private final Set<MemoryBudget> members = new CopyOnWriteArraySet<>();

    public HeapShare(long bytes) {
        this.bytes = bytes;
    }

    void join(MemoryBudget member) {
        members.add(member);
    }

    void leave(MemoryBudget member) {
        members.remove(member);
    }

    long limitOf(MemoryBudget member) {
        long left = bytes;
        int count = 1;
        for (var other : members) {
            long used = other == member ? 0 : other.usedBytes();
            left -= used;
            count += used > 0 ? 1 : 0;
        }
        return Math.max(left, bytes / count);
    }

    /** Makes the other systems give back what they have borrowed, which an idle one wouldn't notice by itself. */
    void reclaimFor(MemoryBudget member) {
        for (var other : members) {
            if (other != member && other.usedBytes() > limitOf(other)) {
                other.balanceSoon();
            }
        }
    }
}
