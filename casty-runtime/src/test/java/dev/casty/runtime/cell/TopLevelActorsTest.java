package dev.casty.runtime.cell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class TopLevelActorsTest {
    /** The number of slots in the first table. */
    private static final int FIRST_TABLE = 1 << 10;

    private static final int THREADS = 3;

    private final TopLevelActors registry = new TopLevelActors();

    // ---- named

    @Test
    void aNameStaysTakenUntilItsActorIsRemoved() {
        var first = IdleCells.named("a");
        var second = IdleCells.named("a");

        assertThat(registry.addIfFree(first)).isTrue();
        assertThat(registry.addIfFree(second)).isFalse();
        assertThat(registry.get("a")).isSameAs(first);
        registry.remove(first);

        assertThat(registry.get("a")).isNull();
        assertThat(registry.addIfFree(second)).isTrue();
    }

    @Test
    void aSuccessorReplacesThePredecessorAndOutlivesItsRemoval() {
        var first = IdleCells.named("a");
        var second = IdleCells.named("a");
        registry.addIfFree(first);

        assertThat(registry.replace(first, second)).isTrue();
        assertThat(registry.replace(first, IdleCells.named("a"))).isFalse();
        registry.remove(first);

        assertThat(registry.get("a")).isSameAs(second);
    }

    @Test
    void aPassivatedActorCanBeRemoved() {
        var cell = IdleCells.named("a");
        registry.addIfFree(cell);
        registry.markPassivated(cell, false);
        assertThat(registry.get("a")).isSameAs(cell);

        registry.remove(cell);

        assertThat(registry.isEmpty())
                .as("a closing system must not wait for it")
                .isTrue();
    }

    // ---- both

    @Test
    void allReturnsNamedAndAnonymousActors() {
        var named = IdleCells.named("a");
        var anonymous = IdleCells.anonymous();
        var other = IdleCells.anonymous();
        registry.addIfFree(named);
        registry.addAnonymous(anonymous);
        registry.addAnonymous(other);

        assertThat(registry.all()).containsExactlyInAnyOrder(named, anonymous, other);
        registry.remove(anonymous);
        assertThat(registry.all()).containsExactlyInAnyOrder(named, other);
    }

    @Test
    void theRegistryIsEmptyOnlyWithoutNamedAndAnonymousActors() {
        var named = IdleCells.named("a");
        var anonymous = IdleCells.anonymous();

        assertThat(registry.isEmpty()).isTrue();
        registry.addAnonymous(anonymous);
        assertThat(registry.isEmpty()).isFalse();
        registry.addIfFree(named);
        registry.remove(anonymous);
        assertThat(registry.isEmpty()).isFalse();
        registry.remove(named);
        assertThat(registry.isEmpty()).isTrue();
        assertThat(registry.all()).isEmpty();
    }

    @Test
    void anAnonymousActorIsNotFoundByItsGeneratedName() {
        var anonymous = IdleCells.anonymous();
        registry.addAnonymous(anonymous);

        var name = anonymous.name();

        assertThat(registry.get(name)).isNull();
        registry.remove(anonymous);
        assertThat(registry.isEmpty()).isTrue();
    }

    // ---- slots

    @Test
    void theRegistryGrowsBeyondTheFirstTable() {
        var cells = add(20 * FIRST_TABLE);

        assertHas(cells);
        for (var cell : cells.subList(0, 10 * FIRST_TABLE)) {
            registry.remove(cell);
        }
        assertHas(cells.subList(10 * FIRST_TABLE, cells.size()));
        cells.subList(10 * FIRST_TABLE, cells.size()).forEach(registry::remove);
        assertThat(registry.isEmpty()).isTrue();
    }

    @Test
    void slotsAreReusedWhenFreedInOrder() {
        var alive = new ArrayDeque<>(add(FIRST_TABLE / 4));
        int largest = 0;
        for (int i = 0; i < 200 * FIRST_TABLE; i++) {
            registry.remove(alive.remove());
            var cell = IdleCells.anonymous();
            registry.addAnonymous(cell);
            alive.add(cell);
            largest = Math.max(largest, cell.slotId);
        }

        assertThat(largest).isLessThan(2 * FIRST_TABLE);
        assertHas(alive);
    }

    @Test
    void slotsAreReusedWhenFreedInRandomOrder() {
        var random = new SplittableRandom(5);
        var alive = add(10 * FIRST_TABLE);
        int largest = 0;
        for (int i = 0; i < 200 * FIRST_TABLE; i++) {
            int place = random.nextInt(alive.size());
            registry.remove(alive.get(place));
            var cell = IdleCells.anonymous();
            registry.addAnonymous(cell);
            alive.set(place, cell);
            largest = Math.max(largest, cell.slotId);
        }

        // Allows four times as many slots as this number of actors needs.
        assertThat(largest).isLessThan(64 * FIRST_TABLE);
        assertHas(alive);
    }

    @Test
    void burstsOfActorsAmongShortLivedOnesDoNotGrowTheTablesWithoutBound() {
        int largest = 0;
        for (int bursts = 0; bursts < 10; bursts++) {
            var burst = add(2 * FIRST_TABLE);
            for (int i = 0; i < 400 * FIRST_TABLE; i++) {
                var cell = IdleCells.anonymous();
                registry.addAnonymous(cell);
                registry.remove(cell);
                largest = Math.max(largest, cell.slotId);
            }
            burst.forEach(registry::remove);
        }

        assertThat(largest).isLessThan(32 * FIRST_TABLE);
    }

    @Test
    void concurrentAdditionsAndRemovalsLoseNoActor() throws InterruptedException {
        var start = new CountDownLatch(1);
        var stayed = new ArrayList<List<Cell>>();
        var threads = new ArrayList<Thread>();
        for (int i = 0; i < THREADS; i++) {
            var mine = new ArrayList<Cell>();
            stayed.add(mine);
            int seed = i;
            threads.add(Thread.ofPlatform().start(() -> addAndRemove(start, mine, seed)));
        }
        start.countDown();
        for (var thread : threads) {
            thread.join();
        }

        var all = stayed.stream().flatMap(List::stream).toList();
        assertHas(all);
        all.forEach(registry::remove);
        assertThat(registry.isEmpty()).isTrue();
    }

    @Test
    void concurrentlyAddedActorsGetDifferentSlots() throws Exception {
        var barrier = new CyclicBarrier(THREADS);
        var tasks = new ArrayList<FutureTask<@Nullable Void>>();
        for (int i = 0; i < THREADS; i++) {
            var task = new FutureTask<@Nullable Void>(() -> addConcurrently(barrier));
            tasks.add(task);
            Thread.ofPlatform().start(task);
        }
        for (var task : tasks) {
            task.get(60, TimeUnit.SECONDS);
        }

        assertThat(registry.isEmpty()).isTrue();
    }

    private @Nullable Void addConcurrently(CyclicBarrier barrier) throws Exception {
        // Large enough for the threads to overlap.
        int count = 8 * FIRST_TABLE;
        var mine = new ArrayList<Cell>();
        for (int i = 0; i < count; i++) {
            mine.add(IdleCells.anonymous());
        }
        for (int round = 0; round < Depth.scaled(60); round++) {
            barrier.await(1, TimeUnit.MINUTES);
            mine.forEach(registry::addAnonymous);
            barrier.await(1, TimeUnit.MINUTES);
            assertThat(registry.all()).hasSize(THREADS * count);
            barrier.await(1, TimeUnit.MINUTES);
            mine.forEach(registry::remove);
        }
        return null;
    }

    private void addAndRemove(CountDownLatch start, List<Cell> mine, int seed) {
        var random = new SplittableRandom(seed);
        try {
            start.await();
        } catch (InterruptedException _) {
            return;
        }
        for (int i = 0; i < 50 * FIRST_TABLE; i++) {
            if (mine.isEmpty() || random.nextInt(100) < 52) {
                var cell = i % 5 == 0 ? IdleCells.named(seed + "-" + i) : IdleCells.anonymous();
                if (cell.isNamed()) {
                    registry.addIfFree(cell);
                } else {
                    registry.addAnonymous(cell);
                }
                mine.add(cell);
            } else {
                registry.remove(mine.remove(mine.size() - 1));
            }
        }
    }

    private void assertHas(Collection<Cell> expected) {
        assertThat(registry.all()).hasSize(expected.size());
        assertThat(Set.copyOf(registry.all())).isEqualTo(Set.copyOf(expected));
    }

    private List<Cell> add(int count) {
        var cells = new ArrayList<Cell>();
        for (int i = 0; i < count; i++) {
            var cell = IdleCells.anonymous();
            registry.addAnonymous(cell);
            cells.add(cell);
        }
        return cells;
    }
}
