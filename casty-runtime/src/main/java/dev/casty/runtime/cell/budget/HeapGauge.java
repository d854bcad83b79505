package dev.casty.runtime.cell.budget;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Measures the heap that has survived a garbage collection. It never causes a collection. Not thread-safe. */
@FunctionalInterface
interface HeapGauge {

    /**
     * The heap after a collection of the old generation.
     *
     * @param oldCapacityBytes the room for long-lived objects, which is two thirds of the heap with some collectors
     */
    record Reading(long liveBytes, long oldCapacityBytes, long capacityBytes) {}

    /** Returns null unless the old generation has been collected since the last call. */
    @Nullable
    Reading poll();

    /** Returns a gauge that never has a reading if the runtime image lacks the management module. */
    static HeapGauge ofJvm() {
        if (ModuleLayer.boot().findModule("java.management").isPresent()) {
            return new MemoryPools();
        }
        LoggerFactory.getLogger(MemoryBudget.class)
                .info("The memory budget can't react to a full heap without the module java.management");
        return () -> null;
    }

    /** Reads the JVM's memory pools. {@link Runtime#freeMemory} would count the garbage in the old generation as used. */
    final class MemoryPools implements HeapGauge {
        /** Loaded on first use, so that a program without keyed actors doesn't pay for it at startup. */
        private @Nullable List<MemoryPoolMXBean> pools;

        private long lastOldBytes;

        @Override
        public @Nullable Reading poll() {
            pools = pools == null ? ManagementFactory.getMemoryPoolMXBeans() : pools;
            long live = 0;
            long oldCapacity = 0;
            for (var pool : pools) {
                var collected = pool.getType() == MemoryType.HEAP ? pool.getCollectionUsage() : null;
                if (collected != null) {
                    live += collected.getUsed();
                    if (isOld(pool) && collected.getUsed() != lastOldBytes) {
                        lastOldBytes = collected.getUsed();
                        oldCapacity = collected.getMax();
                    }
                }
            }
            return oldCapacity <= 0
                    ? null
                    : new Reading(live, oldCapacity, Runtime.getRuntime().maxMemory());
        }

        /** Eden and survivor spaces support no threshold, but the young generations of ZGC and Shenandoah do. */
        private static boolean isOld(MemoryPoolMXBean pool) {
            return pool.isUsageThresholdSupported() && !pool.getName().contains("Young");
        }
    }
}
