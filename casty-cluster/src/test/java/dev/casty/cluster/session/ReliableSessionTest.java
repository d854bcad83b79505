package dev.casty.cluster.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ReliableSessionTest {
    private static final long SECOND = 1_000_000_000L;
    private static final int SEEDS = Depth.scaled(2_000);

    private static List<Long> numbers(long from, long to) {
        return LongStream.range(from, to).boxed().toList();
    }

    @Test
    void chunksArriveOnceAndInOrderOverAnUnreliableNetwork() {
        Seeds.forEach(SEEDS, seed -> {
            var pair = new LossyPair(seed);
            var random = new SplittableRandom(seed);
            long said = 0;
            for (int step = 0; step < 20; step++) {
                pair.end(0).sendNumber(said);
                pair.end(1).sendNumber(said);
                said++;
                pair.run(random.nextLong(SECOND / 10));
                if (random.nextInt(8) == 0) {
                    pair.cut(true);
                    pair.run(random.nextLong(SECOND));
                    pair.cut(false);
                    pair.end(0).reconnect();
                    pair.end(1).reconnect();
                }
            }
            pair.run(200 * SECOND);
            assertThat(pair.end(1).received).as("seed %s", seed).isEqualTo(numbers(0, said));
            assertThat(pair.end(0).received).as("seed %s", seed).isEqualTo(numbers(0, said));
            assertThat(pair.end(0).acknowledged).as("seed %s", seed).isEqualTo(said * Long.BYTES);
            assertThat(pair.end(0).forgotten + pair.end(1).forgotten).isZero();
        });
    }

    @Test
    void aForgottenSessionIsNotifiedAndRestarts() {
        Seeds.forEach(SEEDS / 10, seed -> {
            var pair = new LossyPair(seed);
            var random = new SplittableRandom(seed);
            long said = 0;
            for (int times = 0; times < 3; times++) {
                for (int i = random.nextInt(5); i >= 0; i--) {
                    pair.end(0).sendNumber(said++);
                    pair.end(1).sendNumber(said);
                    pair.run(random.nextLong(SECOND / 10));
                }
                // Run until everything has arrived, including frames still in flight.
                pair.run(200 * SECOND);
                pair.end(1).forget();
                pair.end(0).sendNumber(said++);
                pair.run(200 * SECOND);
            }
            pair.end(0).sendNumber(said);
            pair.run(200 * SECOND);
            assertThat(pair.end(0).forgotten).as("seed %s", seed).isEqualTo(3);
            assertThat(pair.end(0).lost).as("seed %s", seed).hasSize(3);
            var received = pair.end(1).received;
            assertThat(received).as("seed %s", seed).isSorted().doesNotHaveDuplicates();
            assertThat(received).as("seed %s", seed).hasSize((int) said + 1 - 3).contains(said);
        });
    }

    @Test
    void abandonedChunksAreReportedAndNeverOvertakeLaterOnes() {
        Seeds.forEach(SEEDS, seed -> {
            var pair = new LossyPair(seed);
            var random = new SplittableRandom(seed);
            long said = 0;
            for (int step = 0; step < 10; step++) {
                for (int i = random.nextInt(5); i >= 0; i--) {
                    pair.end(0).sendNumber(said++);
                }
                pair.run(random.nextLong(SECOND / 4));
                if (random.nextInt(3) == 0) {
                    pair.end(0).giveUp();
                }
            }
            pair.run(200 * SECOND);
            var received = pair.end(1).received;
            assertThat(received).as("seed %s", seed).isSorted().doesNotHaveDuplicates();
            // Every missing chunk was reported, but a reported chunk may still have arrived.
            var missing = new ArrayList<>(numbers(0, said));
            missing.removeAll(received);
            assertThat(pair.end(0).lost).as("seed %s", seed).containsAll(missing);
            assertThat(pair.end(0).forgotten + pair.end(1).forgotten).isZero();
        });
    }

    @Test
    void anotherProcessAtTheSameAddressIgnoresTheFrames() {
        var pair = new LossyPair(1);
        pair.loss(0);
        pair.end(0).sendNumber(7);
        pair.run(SECOND);
        var stranger = ReliableSession.first(0, 1, pair.end(1));
        var frame = new SessionHeader(1, 9, 1, 0, 0).prependTo(Unpooled.buffer().writeLong(8));
        int before = pair.end(1).received.size();
        assertThat(stranger.receive(2, frame, 0)).isTrue();
        assertThat(pair.end(1).received).hasSize(before);
        frame.release();
    }

    @Test
    void anInvalidHeaderIsRejected() {
        var session = ReliableSession.first(1, 1, new LossyPair(1).end(0));
        assertThat(session.receive(0, Unpooled.buffer().writeLong(1), 0)).isFalse();
        assertThat(session.receive(0, Unpooled.wrappedBuffer(new byte[40]), 0)).isFalse();
        assertThat(session.receive(
                        0,
                        Unpooled.buffer()
                                .writeLong(0)
                                .writeLong(1)
                                .writeLong(-1)
                                .writeZero(16),
                        0))
                .isFalse();
    }

    @Test
    void chunksBeyondTheWindowAreQueued() {
        var pair = new LossyPair(1);
        pair.cut(true);
        var session = ReliableSession.first(1, 1, pair.end(0));
        for (int i = 0; i < 200; i++) {
            session.send(Unpooled.buffer().writeZero(64 * 1024), true, 0);
        }
        var lost = session.restart(2).lost();
        assertThat(lost).hasSize(200);
        lost.forEach(part -> part.release());
    }
}
