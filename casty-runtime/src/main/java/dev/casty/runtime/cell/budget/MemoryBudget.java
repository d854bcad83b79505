package dev.casty.runtime.cell.budget;

import dev.casty.Health;
import dev.casty.runtime.actor.host.Platform;
import dev.casty.runtime.time.LoadWindow;
import dev.casty.telemetry.Figure;
import dev.casty.telemetry.Measure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Bounds the estimated memory of a system's keyed actors. It evicts the least useful ones, and delays
 * activations while the evictions catch up.
 *
 * <pre>{@code
 *          room             loaded                   chosen             passivated
 * waiting ------> loading ---------> SegmentedLru ----------> leaving -------------> (removed)
 *                                         ^                      | refuses, or takes too long
 *                                         +------- pinned <------+
 *                                           idle
 * }</pre>
 *
 * <p>Evictions begin at seven eighths of the limit and activations wait only at the limit, so a steady load doesn't
 * wait. A chosen actor may also ask to be {@linkplain SparedActors spared}, and is then chosen again only as a last
 * resort. Pinned and spared actors reduce the room of the others, but to no less than a quarter of the limit.
 *
 * <p>An actor that is leaving may need one that is waiting, for example to close a delivery sequence. The queue
 * therefore never stops: without room, states are loaded one at a time, or at worst one per tick. An {@linkplain
 * Resident#isUrgent urgent} activation skips the queue.
 *
 * <p>Activations also wait while the {@link LoadWindow} is full. Their requests can be shed there, and an activation for which
 * nothing waits any longer is canceled without a read.
 *
 * <p>The estimates can be far too low, so a {@link Backstop} lowers the limit while the heap is nearly full.
 *
 * <p>Thread-safe. The lock is taken when an actor comes, goes or changes its size noticeably, and not for a message.
 */
public final class MemoryBudget {
    private static final Measure LIMIT =
            Measure.level("casty.memory.budget", "bytes", "The memory budget of keyed actors.");
    private static final Measure USED =
            Measure.level("casty.memory.used", "bytes", "The estimated size of the actors in the memory budget.");
    private static final Measure EVICTIONS = Measure.count(
            "casty.memory.evictions", "passivations", "Actors that were passivated early to keep the memory budget.");
    private static final Measure WAITING =
            Measure.level("casty.memory.waiting", "actors", "Activations that wait for room in the memory budget.");

    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long HEAP_WATCH_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** How long a chosen actor may take to finish its work before it counts as pinned. */
    private static final long MAX_LEAVING_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Bounds the time for which the lock is held. */
    private static final int MAX_STEPS = 256;

    /** Up to this size, an actor counts in full even in a tiny budget. */
    private static final long MIN_LARGE_BYTES = 1 << 20;

    private final Platform platform;
    private final ActivationQueue activations = new ActivationQueue();
    private final SegmentedLru lru = new SegmentedLru();
    private final Segment leaving = new Segment();
    private final PinnedActors pinned = new PinnedActors();
    private final SparedActors spared = new SparedActors();
    private final EvictedIds evictedIds;
    private final Backstop backstop;

    private volatile HeapShare share;
    private volatile long usedBytes;
    private volatile boolean isTickDue;
    private boolean isExpiryDue;
    private boolean isHeapWatchDue;
    private boolean isClosed;
    private long evictions;

    @SuppressWarnings("this-escape")
    public MemoryBudget(Platform platform, HeapShare share) {
        this(platform, share, HeapGauge.ofJvm());
    }

    @SuppressWarnings("this-escape") // other members only read usedBytes while it is zero
    MemoryBudget(Platform platform, HeapShare share, HeapGauge gauge) {
        this.platform = platform;
        this.share = share;
        evictedIds = new EvictedIds(platform.clock());
        backstop = new Backstop(gauge, platform.clock());
        share.join(this);
    }

    /** Replaces the limit from now on. */
    public void limitTo(long bytes) {
        change(() -> {
            share.leave(this);
            share = new HeapShare(bytes);
        });
    }

    public long limitBytes() {
        return Math.min(share.limitOf(this), backstop.ceilingBytes());
    }

    /** The application notices the eviction of a spared actor, so the backstop leaves them a quarter of their room. */
    private long sparedLimitBytes() {
        return Math.max(limitBytes(), share.limitOf(this) / 4);
    }

    long usedBytes() {
        return usedBytes;
    }

    /** Gives this system's share to the others. Actors can still be activated, for their last messages. */
    public synchronized void close() {
        isClosed = true;
        share.leave(this);
    }

    // ---- the life of a resident

    /** Calls {@link Resident#load} as soon as there is room, which may be before this method returns. */
    public void admit(Resident resident) {
        change(() -> activations.add(resident, now()));
    }

    /**
     * Sets the size of an actor that has loaded its state, whether or not it was admitted. An actor counts as half of
     * the limit at most, so that a larger one isn't loaded again for each message.
     */
    public void resize(Resident resident, long bytes) {
        change(() -> {
            Segment.resize(resident, Math.min(bytes, Math.max(limitBytes() / 2, MIN_LARGE_BYTES)));
            if (resident.segment == null || activations.completesLoad(resident, now())) {
                lru.add(resident, now());
            }
        });
    }

    /** Notes that an actor refuses its eviction until further notice. */
    public void pin(Resident resident) {
        change(() -> pinned.add(resident, now()));
    }

    /** Notes that an actor must be evicted only as a last resort, which is reported if it relies on its idle time. */
    public void spare(Resident resident, boolean reliesOnIdleTime) {
        change(() -> {
            resident.reliesOnIdleTime = reliesOnIdleTime;
            spared.add(resident, now());
        });
    }

    /** Makes a pinned actor a candidate again, and returns whether it was pinned. */
    public boolean unpin(Resident resident) {
        synchronized (this) {
            if (!pinned.contains(resident)) {
                return false;
            }
        }
        change(() -> lru.addAsOldest(resident)); // only the actor's own thread ends the pinning
        return true;
    }

    /** Removes an actor that has been admitted or resized. */
    public void remove(Resident resident) {
        change(() -> forget(resident));
    }

    /** Like {@link #remove}, for an actor that has left on request, and whose request ids took this many bytes. */
    public void removeEvicted(Resident resident, long idBytes) {
        var calls = new ArrayList<Runnable>();
        Runnable eviction = () -> {
            forget(resident);
            evictions++;
            if (idBytes > 0) {
                evictedIds.add(resident.actorClass(), idBytes, limitBytes(), calls);
            }
        };
        change(eviction, calls);
    }

    private void forget(Resident resident) {
        Segment.remove(resident);
        activations.addToAverage(resident);
    }

    /** Removes an admitted actor whose state is not going to be read. */
    public void cancel(Resident resident) {
        change(() -> Segment.remove(resident));
    }

    /** See {@link LoadWindow#requiredNanos}. */
    public synchronized long nanosRequiredForLoad() {
        return activations.requiredNanos();
    }

    /** Whether an activation that has arrived by this time is still waiting. */
    public synchronized boolean hasWaitedSince(long nanos) {
        var first = activations.first();
        return first != null && first.sinceNanos - nanos <= 0;
    }

    // ---- balancing

    private void change(Runnable change) {
        change(change, new ArrayList<>());
    }

    /** Makes a change under the lock, restores the balance, and then calls the actors that this affects. */
    private void change(Runnable change, List<Runnable> calls) {
        synchronized (this) {
            change.run();
            watchHeap(calls);
            long limit = limitBytes();
            long room = Math.max(limit - pinned.bytes() - spared.bytes(), limit / 4);
            admitWhatFits(room, calls);
            boolean isDone = evictExcess(room, calls);
            isDone &= evictSpared(sparedLimitBytes(), calls);
            usedBytes = unpinnedBytes() + pinned.bytes() + spared.bytes();
            pinned.fillBudget(pinned.bytes() > limit - limit / 4, platform.clock());
            if (!isDone || activations.first() != null) {
                balanceSoon();
            }
            scheduleExpiry();
        }
        calls.forEach(Runnable::run);
        share.reclaimFor(this);
    }

    /** The timer lets idle actors give way to the application's data, and ends a shortage without any activity. */
    private void watchHeap(List<Runnable> calls) {
        if (!platform.isProduction() || isClosed || share.limitOf(this) == Long.MAX_VALUE) {
            return; // A simulation must not depend on the real heap.
        }
        backstop.check(usedBytes, calls);
        if (!isHeapWatchDue) {
            isHeapWatchDue = true;
            schedule(HEAP_WATCH_NANOS, () -> change(this::relaxBackstop));
        }
    }

    private void relaxBackstop() {
        isHeapWatchDue = false;
        backstop.relax(share.limitOf(this));
    }

    private long unpinnedBytes() {
        return activations.reservedBytes() + lru.bytes() + leaving.bytes();
    }

    private void admitWhatFits(long room, List<Runnable> calls) {
        for (var next = activations.first(); next != null && !activations.isOverloaded(); next = activations.first()) {
            boolean isFarBehind = !leaving.isEmpty() && unpinnedBytes() / 2 > room;
            if (!activations.fits(next, room - unpinnedBytes()) && (activations.hasLoads() || isFarBehind)) {
                return;
            }
            startLoad(next, calls);
        }
    }

    private void startLoad(Resident resident, List<Runnable> calls) {
        activations.admit(resident, now());
        calls.add(resident::load);
    }

    /** Returns false if there is more to do. */
    private boolean evictExcess(long room, List<Runnable> calls) {
        long maxProtected = room - room / 4;
        for (int steps = 0; steps < MAX_STEPS; steps++) {
            if (activations.reservedBytes() + lru.bytes() <= room - room / 8 || !lru.hasCandidates(maxProtected)) {
                return true;
            }
            long now = now();
            var victim = lru.step(maxProtected, now);
            if (victim != null) {
                leaving.addLast(victim, now);
                calls.add(() -> victim.evict(false));
            }
        }
        return false;
    }

    /** Returns false if there is more to do. */
    private boolean evictSpared(long limit, List<Runnable> calls) {
        spared.checkShortage(limit);
        for (int steps = 0; steps < MAX_STEPS && spared.exceed(limit); steps++) {
            long now = now();
            var victim = spared.step(limit, now);
            if (victim != null) {
                leaving.addLast(victim, now);
                if (victim.reliesOnIdleTime) {
                    spared.evicting(victim, limit, platform.clock(), calls);
                }
                calls.add(() -> victim.evict(true));
            }
        }
        return !spared.exceed(limit);
    }

    /** Schedules a tick. Takes no lock, and a race only causes a second tick. */
    void balanceSoon() {
        if (!isTickDue) {
            isTickDue = true;
            schedule(TICK_NANOS, this::tick);
        }
    }

    private void tick() {
        isTickDue = false;
        var calls = new ArrayList<Runnable>();
        change(() -> admitOverdue(calls), calls);
    }

    private void admitOverdue(List<Runnable> calls) {
        activations.urgent(now()).forEach(each -> startLoad(each, calls));
        var first = activations.first();
        if (first != null && activations.mayExceedRoom(now())) {
            startLoad(first, calls);
        }
    }

    private void scheduleExpiry() {
        var oldest = leaving.first();
        if (oldest != null && !isExpiryDue && !isClosed) {
            isExpiryDue = true;
            long delay = Math.max(TICK_NANOS, oldest.sinceNanos + MAX_LEAVING_NANOS - now());
            schedule(delay, () -> change(this::pinSlowLeavers));
        }
    }

    /** A slow journal is no reason to evict more actors, which would have to wait for it too. */
    private void pinSlowLeavers() {
        isExpiryDue = false;
        long now = now();
        for (var each = leaving.first();
                each != null && now - each.sinceNanos >= MAX_LEAVING_NANOS;
                each = leaving.first()) {
            if (each.isEnding()) {
                leaving.addLast(each, now);
            } else {
                pinned.add(each, now);
            }
        }
    }

    /** The task leaves the scheduler's thread, because a load may block in the journal. */
    private void schedule(long delayNanos, Runnable task) {
        platform.scheduler().schedule(delayNanos, () -> platform.callbacks().execute(task));
    }

    private long now() {
        return platform.clock().nanoTime();
    }

    // ---- monitoring

    public synchronized List<Figure> figures() {
        return List.of(
                LIMIT.of(limitBytes()),
                USED.of(usedBytes),
                EVICTIONS.of(evictions),
                WAITING.of(activations.waitingCount()));
    }

    public synchronized List<Health.Reason> health() {
        return Stream.of(
                        backstop.health(),
                        pinned.health(limitBytes()),
                        spared.health(sparedLimitBytes()),
                        evictedIds.health())
                .flatMap(Optional::stream)
                .toList();
    }
}
