package dev.casty.runtime.behavior;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Seeds;
import java.util.ArrayDeque;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** A stash moves messages as little as it can; they come back as if it moved them each time. */
class StashTest {
    private static final int SEEDS = 2_000;
    private static final int STEPS = 60;

    private final Stash stash = new Stash(Integer.MAX_VALUE);
    private final ArrayDeque<Object> aside = new ArrayDeque<>();
    private final ArrayDeque<Object> again = new ArrayDeque<>();
    private final ArrayDeque<Object> back = new ArrayDeque<>();

    @Test
    void messagesComeBackInTheOrderOfThreePlainQueues() {
        Seeds.forEach(SEEDS, seed -> {
            var random = new Random(seed);
            var one = new StashTest();
            for (int step = 0; step < STEPS; step++) {
                one.step(random, step);
                assertThat(one.stash.hasUnstashed())
                        .as("seed %d, step %d", seed, step)
                        .isEqualTo(!one.back.isEmpty());
                assertThat(one.stash.size()).isEqualTo(one.aside.size() + one.again.size() + one.back.size());
            }
        });
    }

    @Test
    void aMessageThatWasBroughtBackLeavesRoomForAnother() {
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
                aside.addLast(number);
            }
            case 2 -> {
                stash.unstashOne();
                unstashOne();
            }
            case 3 -> {
                stash.unstashAll();
                bringBackAll();
            }
            default -> handleNext(random.nextBoolean());
        }
    }

    private void handleNext(boolean putAsideAgain) {
        var next = stash.hasUnstashed() ? stash.pollUnstashed() : null;
        assertThat(next).isEqualTo(back.pollFirst());
        if (next != null && putAsideAgain) {
            stash.add(next, true);
            again.addLast(next);
        }
    }

    private void unstashOne() {
        if (back.isEmpty()) {
            moveAgainBefore(aside);
        }
        var oldest = again.isEmpty() ? aside.pollFirst() : again.pollFirst();
        if (oldest != null) {
            back.addLast(oldest);
        }
    }

    private void bringBackAll() {
        moveAgainBefore(back);
        back.addAll(aside);
        aside.clear();
    }

    private void moveAgainBefore(ArrayDeque<Object> younger) {
        while (!again.isEmpty()) {
            younger.addFirst(again.removeLast());
        }
    }
}
