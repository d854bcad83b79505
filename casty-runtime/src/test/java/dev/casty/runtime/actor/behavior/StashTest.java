package dev.casty.runtime.actor.behavior;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Seeds;
import java.util.ArrayDeque;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Checks the stash, which avoids moving messages, against a simple model that moves them every time. */
class StashTest {
    private static final int SEEDS = 2_000;
    private static final int STEPS = 60;

    private final Stash stash = new Stash(Integer.MAX_VALUE);
    private final ArrayDeque<Object> stashed = new ArrayDeque<>();
    private final ArrayDeque<Object> restashed = new ArrayDeque<>();
    private final ArrayDeque<Object> unstashed = new ArrayDeque<>();

    @Test
    void messagesAreUnstashedInTheSameOrderAsWithThreePlainQueues() {
        Seeds.forEach(SEEDS, seed -> {
            var random = new Random(seed);
            var one = new StashTest();
            for (int step = 0; step < STEPS; step++) {
                one.step(random, step);
                assertThat(one.stash.hasUnstashed())
                        .as("seed %d, step %d", seed, step)
                        .isEqualTo(!one.unstashed.isEmpty());
                assertThat(one.stash.size())
                        .isEqualTo(one.stashed.size() + one.restashed.size() + one.unstashed.size());
            }
        });
    }

    @Test
    void unstashingAMessageFreesCapacity() {
        var full = new Stash(1);
        full.add("first", false);
        assertThat(full.isFull()).isTrue();

        full.unstashOne();

        assertThat(full.isFull()).isFalse();
    }

    private void step(Random random, int number) {
        switch (random.nextInt(6)) {
            case 0, 1 -> {
                stash.add(number, false);
                stashed.addLast(number);
            }
            case 2 -> {
                stash.unstashOne();
                unstashOne();
            }
            case 3 -> {
                stash.unstashAll();
                unstashAll();
            }
            default -> handleNext(random.nextBoolean());
        }
    }

    private void handleNext(boolean restash) {
        var next = stash.hasUnstashed() ? stash.pollUnstashed() : null;
        assertThat(next).isEqualTo(unstashed.pollFirst());
        if (next != null && restash) {
            stash.add(next, true);
            restashed.addLast(next);
        }
    }

    private void unstashOne() {
        if (unstashed.isEmpty()) {
            prependRestashed(stashed);
        }
        var oldest = restashed.isEmpty() ? stashed.pollFirst() : restashed.pollFirst();
        if (oldest != null) {
            unstashed.addLast(oldest);
        }
    }

    private void unstashAll() {
        prependRestashed(unstashed);
        unstashed.addAll(stashed);
        stashed.clear();
    }

    private void prependRestashed(ArrayDeque<Object> newer) {
        while (!restashed.isEmpty()) {
            newer.addFirst(restashed.removeLast());
        }
    }
}
