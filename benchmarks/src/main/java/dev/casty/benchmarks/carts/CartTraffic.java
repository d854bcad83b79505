package dev.casty.benchmarks.carts;

import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Generates the calls of each {@link CartLoad} for one set of carts, and counts the changes that the {@link Audit} must
 * find. Thread-safe.
 */
public final class CartTraffic {
    /** One in this many new and cold carts is audited. Reading all would take as long as it took to create them. */
    static final int AUDIT_INTERVAL = 50;

    private static final int BUSY_CARTS = 1_000;
    private static final int CALLS_PER_CHANGE = 10;
    /** The number of cold carts that the warm-up cycles through. */
    private static final int WARM_UP_CARTS = 2_000;

    private static final String HOT = "hot";
    private static final String BUSY = "busy-";
    private static final String NEW = "new-";

    private final Lookup lookup;
    private final AtomicInteger newCarts = new AtomicInteger();
    private final AtomicInteger coldCarts = new AtomicInteger();
    private final AtomicInteger nextCold = new AtomicInteger();
    private final LongAdder attempted = new LongAdder();
    private final LongAdder acknowledged = new LongAdder();

    /** A change or a read. If it succeeds, the caller must pass it to {@link #acknowledge}. */
    public record Call(CartId cart, boolean isChange, boolean isAudited) {}

    public CartTraffic(Lookup lookup) {
        this.lookup = lookup;
    }

    /** Returns the next call of a load. Cold carts are visited in order, and more are created after the last. */
    public Call next(CartLoad load) {
        var random = ThreadLocalRandom.current();
        return switch (load) {
            case BUSY, DISTANT -> change(BUSY + random.nextInt(BUSY_CARTS), true);
            case READS ->
                random.nextInt(CALLS_PER_CHANGE) == 0
                        ? next(CartLoad.BUSY)
                        : new Call(new CartId(lookup, BUSY + random.nextInt(BUSY_CARTS)), false, false);
            case NEW -> sampled(NEW, newCarts.getAndIncrement());
            case COLD -> cold(nextCold.getAndIncrement());
            case HOT -> change(HOT, true);
        };
    }

    /** Returns the next call of the warm-up, which mixes all loads. More calls to the hot cart would throttle it. */
    Call nextMixed() {
        int percent = ThreadLocalRandom.current().nextInt(100);
        if (percent < 10) {
            return cold(nextCold.getAndIncrement() % WARM_UP_CARTS);
        }
        if (percent < 20) {
            return next(CartLoad.NEW);
        }
        if (percent < 50) {
            return next(CartLoad.READS);
        }
        return next(percent < 99 ? CartLoad.BUSY : CartLoad.HOT);
    }

    /** Returns a change of the next existing cold cart, or null if all have been visited since {@link #rewind}. */
    @Nullable
    Call nextStored() {
        int index = nextCold.getAndIncrement();
        return index < coldCarts.get() ? sampled(CartId.COLD, index) : null;
    }

    /** Starts another pass over the cold carts. */
    void rewind() {
        nextCold.set(0);
    }

    private Call cold(int index) {
        coldCarts.accumulateAndGet(index + 1, Math::max);
        return sampled(CartId.COLD, index);
    }

    private Call sampled(String prefix, int index) {
        return change(prefix + index, index % AUDIT_INTERVAL == 0);
    }

    private Call change(String key, boolean isAudited) {
        if (isAudited) {
            attempted.increment();
        }
        return new Call(new CartId(lookup, key), true, isAudited);
    }

    /** Records that a call has succeeded. */
    public void acknowledge(Call call) {
        if (call.isAudited()) {
            acknowledged.increment();
        }
    }

    /** Returns what the storage must contain. No call may be in flight. */
    public Audit.Expectation expectation() {
        return new Audit.Expectation(lookup, newCarts.get(), coldCarts.get(), acknowledged.sum(), attempted.sum());
    }

    /** Lists the audited carts, given how many new and cold carts exist. */
    static List<CartId> audited(Lookup lookup, int newCarts, int coldCarts) {
        return Stream.of(
                        Stream.of(HOT),
                        keys(BUSY, BUSY_CARTS, 1),
                        keys(NEW, newCarts, AUDIT_INTERVAL),
                        keys(CartId.COLD, coldCarts, AUDIT_INTERVAL))
                .flatMap(keys -> keys.map(key -> new CartId(lookup, key)))
                .toList();
    }

    private static Stream<String> keys(String prefix, int count, int step) {
        return IntStream.iterate(0, i -> i < count, i -> i + step).mapToObj(i -> prefix + i);
    }
}
