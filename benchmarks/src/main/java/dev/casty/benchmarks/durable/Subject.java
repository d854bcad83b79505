package dev.casty.benchmarks.durable;

import dev.casty.benchmarks.fork.Reading;
import dev.casty.benchmarks.fork.Timing;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The durability benchmarks, one per fork. Subjects that are compared run back to back. */
enum Subject {
    RAW_ONE,
    APPENDED_ONE,
    CASTY_ONE,
    ROCKSDB_ONE,
    RAW_MANY,
    APPENDED_MANY,
    CASTY_MANY,
    CASTY_MANY_OF_ONE,
    CASTY_MANY_WAITING,
    ROCKSDB_MANY,
    CHECKED_READ,
    RECOVERY,
    SPACE_SMALL,
    SPACE_LARGE,
    PUT_FEW,
    PUT_MANY,
    CODEC_BY_HAND,
    CODEC_BY_CASTY,
    CODEC_BY_REFERENCE,
    ASKED_ONE,
    DELIVERED_ONE,
    ASKED_MANY,
    ASKED_SPREAD,
    DELIVERED_MANY;

    /** The subjects of the {@code durable} part. */
    static final Set<Subject> DURABLE = Set.copyOf(EnumSet.range(RAW_ONE, CODEC_BY_REFERENCE));
    /** The subjects of the {@code deliveries} part. */
    static final Set<Subject> DELIVERIES = Set.copyOf(EnumSet.range(ASKED_ONE, DELIVERED_MANY));

    /** The number of changes in flight in the throughput benchmarks. */
    static final int IN_FLIGHT = 512;
    /** The default number of virtual threads that share those changes. */
    static final int ASKERS = 8;
    /** The minimum number of deliveries in a rally. */
    private static final int HITS = 32;
    /** The number of actors that are asked. */
    static final int ACTORS = 64;
    /** The string length of an actor with a small state. */
    static final int SMALL = 100;
    /** The string length of an actor with a large state. */
    static final int LARGE = 64 << 10;
    /** The number of entries in the small map. */
    static final int FEW = 10;
    /** The number of entries in the large map. */
    static final int MANY = 1_000_000;
    /** Actors warm up slowly: while they wait for the disk, the JIT compiler sees few calls, across many classes. */
    private static final int WARMER = 10;
    /** Deliveries, and the asks they are compared with, keep the JIT compiler busy for 20 seconds on two slow cores. */
    private static final int WARMEST = 40;

    /**
     * Measures this subject and verifies the result.
     *
     * @param folder an empty folder on the disk under test, or the journal that {@link Baskets} wrote
     */
    List<Reading> measure(Path folder, Extent extent) throws Exception {
        var timing = extent.timing();
        var warmer = timing.warmer(WARMER);
        var warmest = timing.warmer(WARMEST);
        var few = new Askers(ASKERS, IN_FLIGHT / ASKERS);
        return switch (this) {
            case RAW_ONE -> Changes.measure(RawChanges.overwriting(folder, 1), 1, timing);
            case APPENDED_ONE -> Changes.measure(RawChanges.appending(folder, 1), 1, timing);
            case CASTY_ONE -> Changes.measure(new CastyChanges(folder, 1, Askers.ONE_BY_ONE), 1, warmer);
            case ROCKSDB_ONE -> Changes.measure(new RocksDbChanges(folder, 1, 1), 1, timing);
            case RAW_MANY -> Changes.measure(RawChanges.overwriting(folder, IN_FLIGHT), IN_FLIGHT, timing);
            case APPENDED_MANY -> Changes.measure(RawChanges.appending(folder, IN_FLIGHT), IN_FLIGHT, timing);
            case CASTY_MANY -> many(folder, few, warmer);
            case CASTY_MANY_OF_ONE -> many(folder, new Askers(0, IN_FLIGHT), warmer);
            case CASTY_MANY_WAITING -> many(folder, new Askers(IN_FLIGHT, 1), warmer);
            case ROCKSDB_MANY -> Changes.measure(new RocksDbChanges(folder, ACTORS, IN_FLIGHT), IN_FLIGHT, timing);
            case CHECKED_READ -> Recovery.readAndCheck(folder);
            case RECOVERY -> Recovery.measure(folder, extent);
            case SPACE_SMALL -> Space.measure(folder, SMALL, extent);
            case SPACE_LARGE -> Space.measure(folder, LARGE, extent);
            case PUT_FEW -> Changes.measure(new Puts(folder, FEW), 1, warmer);
            case PUT_MANY -> Changes.measure(new Puts(folder, MANY), 1, warmer);
            case CODEC_BY_HAND -> CodecRounds.measure("ByHand", warmer);
            case CODEC_BY_CASTY -> CodecRounds.measure("ByCasty", warmer);
            case CODEC_BY_REFERENCE -> CodecRounds.measure("ByReference", warmer);
            case ASKED_ONE -> Changes.measure(new CastyChanges(folder, 1, Askers.ONE_BY_ONE), 1, warmest);
            case DELIVERED_ONE -> Changes.measure(new Rallies(folder, 1), HITS, warmest);
            case ASKED_MANY -> many(folder, few, warmest);
            case ASKED_SPREAD -> Changes.measure(new CastyChanges(folder, 2 * IN_FLIGHT, few), IN_FLIGHT, warmest);
            case DELIVERED_MANY -> Changes.measure(new Rallies(folder, IN_FLIGHT), HITS * IN_FLIGHT, warmest);
        };
    }

    private static List<Reading> many(Path folder, Askers askers, Timing timing) throws Exception {
        return Changes.measure(new CastyChanges(folder, ACTORS, askers), IN_FLIGHT, timing);
    }

    /** Returns the name used in output and file names, such as {@code "casty-one"}. */
    String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the maximum number of forks. The disk usage benchmarks are slow, and their results barely vary. */
    int mostForks() {
        return this == SPACE_SMALL || this == SPACE_LARGE ? 2 : Integer.MAX_VALUE;
    }

    /** Returns whether this subject reads the journal that {@link Baskets} wrote. */
    boolean readsBaskets() {
        return this == CHECKED_READ || this == RECOVERY;
    }
}
