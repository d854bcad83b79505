package dev.casty.runtime.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs a window against models of a journal. One ask arrives each millisecond, with a timeout of one second. */
class LoadWindowTest {
    private static final long TIMEOUT = 1_000;
    private static final int ASKS = 20_000;

    /** Maps the time at which a load starts to the time at which it completes. */
    private interface Journal extends LongUnaryOperator {}

    private record Load(long asked, long started, long completes) {}

    private final LoadWindow window = new LoadWindow();
    private final Queue<Long> waiting = new ArrayDeque<>();
    private final Queue<Load> loads = new PriorityQueue<>(Comparator.comparingLong(Load::completes));

    static Stream<Named<Journal>> journalsWithoutAQueue() {
        var random = new Random(1);
        return Stream.of(
                Named.of("always slow", now -> now + 900),
                Named.of("suddenly slow", now -> now + (now < 500 ? 5 : 300)),
                Named.of("suddenly very slow", now -> now + (now < 3_000 ? 50 : 900)),
                Named.of("ever slower", now -> now + 5 + Math.min(now / 8, 900)),
                Named.of("erratic", now -> now + 5 + random.nextInt(900)),
                Named.of("slow and erratic", now -> now + (now < 500 ? 5 : 200 + random.nextInt(500))),
                Named.of("fast or slow", now -> now + (random.nextBoolean() ? 5 : 400)),
                Named.of("in slow batches", now -> now < 3_000 ? now + 20 : (now / 300 + 2) * 300),
                Named.of("with a pause", now -> now < 3_000 ? now + 5 : Math.max(now + 5, 3_900)));
    }

    @ParameterizedTest
    @MethodSource("journalsWithoutAQueue")
    void latencyThatFitsIntoTheTimeoutCostsNoAsk(Journal journal) {
        assertThat(answeredSince(0, journal)).isEqualTo(ASKS);
    }

    static IntStream seeds() {
        return IntStream.range(0, 50);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void neitherDoesLatencyThatChangesAtRandom(int seed) {
        var random = new Random(seed);
        var least = random.ints(ASKS / 2_000 + 1, 1, 400).toArray();
        var spread = random.ints(least.length, 1, 400).toArray();

        assertThat(answeredSince(0, now -> now + least[(int) now / 2_000] + random.nextInt(spread[(int) now / 2_000])))
                .isEqualTo(ASKS);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 10, 20})
    void aFloodIsAnsweredAtTheCapacityOfTheJournal(int millisPerLoad) {
        assertThat(answeredSince(ASKS / 2, serial(millisPerLoad, 0))).isGreaterThan(ASKS / 2 / millisPerLoad * 9 / 10);
    }

    @Test
    void aFloodThatMeetsAHigherLatencyIsNotLimitedToTheMinimum() {
        var near = serial(2, 0);
        var far = serial(2, 250);

        assertThat(answeredSince(ASKS / 2, now -> (now < 3_000 ? near : far).applyAsLong(now)))
                .isGreaterThan(ASKS / 4 * 9 / 10);
    }

    private static Journal serial(int millisPerLoad, int distance) {
        var freeAt = new long[1];
        return now -> {
            freeAt[0] = Math.max(freeAt[0], now) + millisPerLoad;
            return freeAt[0] + distance;
        };
    }

    /** Returns for how many of the asks from {@code start} on the state arrives in time. */
    private int answeredSince(long start, Journal journal) {
        int answered = 0;
        for (long now = 0; now < ASKS + TIMEOUT; now++) {
            while (!loads.isEmpty() && loads.element().completes <= now) {
                window.completed(now - loads.element().started, TIMEOUT, loads.size(), now);
                long asked = loads.remove().asked;
                answered += asked >= start && now - asked <= TIMEOUT ? 1 : 0;
            }
            if (loads.isEmpty() && waiting.isEmpty()) {
                window.reset();
            }
            if (now < ASKS) {
                window.requested(loads.size(), now);
                waiting.add(now);
            }
            admit(journal, now);
        }
        return answered;
    }

    private void admit(Journal journal, long now) {
        while (!waiting.isEmpty() && !window.isFull(loads.size())) {
            long asked = waiting.remove();
            long left = asked + TIMEOUT - now;
            if (left >= Math.min(TIMEOUT / 2, window.requiredNanos())) {
                loads.add(new Load(asked, now, journal.applyAsLong(now)));
            }
        }
    }
}
