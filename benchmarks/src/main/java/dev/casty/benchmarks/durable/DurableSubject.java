package dev.casty.benchmarks.durable;

import dev.casty.benchmarks.fork.Reading;
import dev.casty.benchmarks.fork.Timing;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The durability benchmarks, one per fork. */
enum DurableSubject {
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
    static final Set<DurableSubject> DURABLE = Set.copyOf(EnumSet.range(RAW_ONE, CODEC_BY_REFERENCE));
    /** The subjects of the {@code deliveries} part. */
    static final Set<DurableSubject> DELIVERIES = Set.copyOf(EnumSet.range(ASKED_ONE, DELIVERED_MANY));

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
    private static final int ACTOR_WARM_UP_FACTOR = 10;
    /** Deliveries, and the asks they are compared with, keep the JIT compiler busy for 20 seconds on two slow cores. */
    private static final int DELIVERY_WARM_UP_FACTOR = 20;

    /**
     * Measures this subject and verifies the result.
     *
     * @param folder an empty folder on the disk under test, or the journal that {@link Baskets} wrote
     */
    List<Reading> measure(Path folder, DurableSizes sizes) throws Exception {
        var timing = sizes.timing();
        var actorTiming = timing.withWarmUpFactor(ACTOR_WARM_UP_FACTOR);
        var deliveryTiming = timing.withWarmUpFactor(DELIVERY_WARM_UP_FACTOR);
        var few = new AskConcurrency(ASKERS, IN_FLIGHT / ASKERS);
        return switch (this) {
            case RAW_ONE -> WriteScenario.measure(RawFileWrites.overwriting(folder, 1), 1, timing);
            case APPENDED_ONE -> WriteScenario.measure(RawFileWrites.appending(folder, 1), 1, timing);
            case CASTY_ONE ->
                WriteScenario.measure(new CastyWrites(folder, 1, AskConcurrency.SEQUENTIAL), 1, actorTiming);
            case ROCKSDB_ONE -> WriteScenario.measure(new RocksDbWrites(folder, 1, 1), 1, timing);
            case RAW_MANY -> WriteScenario.measure(RawFileWrites.overwriting(folder, IN_FLIGHT), IN_FLIGHT, timing);
            case APPENDED_MANY -> WriteScenario.measure(RawFileWrites.appending(folder, IN_FLIGHT), IN_FLIGHT, timing);
            case CASTY_MANY -> many(folder, few, actorTiming);
            case CASTY_MANY_OF_ONE -> many(folder, new AskConcurrency(0, IN_FLIGHT), actorTiming);
            case CASTY_MANY_WAITING -> many(folder, new AskConcurrency(IN_FLIGHT, 1), actorTiming);
            case ROCKSDB_MANY -> WriteScenario.measure(new RocksDbWrites(folder, ACTORS, IN_FLIGHT), IN_FLIGHT, timing);
            case CHECKED_READ -> Recovery.readAndCheck(folder);
            case RECOVERY -> Recovery.measure(folder, sizes);
            case SPACE_SMALL -> DiskUsage.measure(folder, SMALL, sizes);
            case SPACE_LARGE -> DiskUsage.measure(folder, LARGE, sizes);
            case PUT_FEW -> WriteScenario.measure(new MapPuts(folder, FEW), 1, actorTiming);
            case PUT_MANY -> WriteScenario.measure(new MapPuts(folder, MANY), 1, actorTiming);
            case CODEC_BY_HAND -> CodecRounds.measure("ByHand", actorTiming);
            case CODEC_BY_CASTY -> CodecRounds.measure("ByCasty", actorTiming);
            case CODEC_BY_REFERENCE -> CodecRounds.measure("ByReference", actorTiming);
            case ASKED_ONE ->
                WriteScenario.measure(new CastyWrites(folder, 1, AskConcurrency.SEQUENTIAL), 1, deliveryTiming);
            case DELIVERED_ONE -> WriteScenario.measure(new DeliveryPingPong(folder, 1), HITS, deliveryTiming);
            case ASKED_MANY -> many(folder, few, deliveryTiming);
            case ASKED_SPREAD ->
                WriteScenario.measure(new CastyWrites(folder, 2 * IN_FLIGHT, few), IN_FLIGHT, deliveryTiming);
            case DELIVERED_MANY ->
                WriteScenario.measure(new DeliveryPingPong(folder, IN_FLIGHT), HITS * IN_FLIGHT, deliveryTiming);
        };
    }

    private static List<Reading> many(Path folder, AskConcurrency askers, Timing timing) throws Exception {
        return WriteScenario.measure(new CastyWrites(folder, ACTORS, askers), IN_FLIGHT, timing);
    }

    /** Returns the name used in output and file names, such as {@code "casty-one"}. */
    String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the maximum number of forks. The disk usage benchmarks are slow, and their results barely vary. */
    int maxForks() {
        return this == SPACE_SMALL || this == SPACE_LARGE ? 2 : Integer.MAX_VALUE;
    }

    /** Returns whether this subject reads the journal that {@link Baskets} wrote. */
    boolean readsBaskets() {
        return this == CHECKED_READ || this == RECOVERY;
    }
}
