package dev.casty.postgres.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.runtime.actor.delivery.DeliveryBacklog;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The relay's limits in a heap of 128 MB. */
class AdmissionPolicyTest {
    private static final int SMALL = 100;
    private static final int LARGEST = 256 * 1024;

    private final AdmissionPolicy policy = AdmissionPolicy.forHeap(128 << 20);
    private final Backlog backlog = new Backlog();

    /** A backlog that only grows, because all its receivers are down. */
    private static final class Backlog implements DeliveryBacklog {
        final Map<String, Channel> channels = new HashMap<>();
        final Map<String, Long> classes = new HashMap<>();

        @Override
        public Channel channel(String receiver) {
            return channels.getOrDefault(receiver, new Channel(0, 0, 0));
        }

        @Override
        public long weightOfClass(String stableName) {
            return classes.getOrDefault(stableName, 0L);
        }

        @Override
        public long weight() {
            return classes.values().stream().mapToLong(each -> each).sum();
        }

        @Override
        public void closeIdleAbove(long weight) {
            throw new UnsupportedOperationException();
        }
    }

    private long room(String receiver, String type, int bytes) {
        var row = new OldestRow(receiver, type, bytes);
        return policy.allowance(backlog, row) / row.weight();
    }

    /** Takes as many rows as are allowed, and returns their number. */
    private long take(String receiver, String type, int bytes, boolean becomeDeadLetters) {
        long rows = room(receiver, type, bytes);
        long weight = rows * new OldestRow(receiver, type, bytes).weight();
        var before = backlog.channel(receiver);
        backlog.channels.put(
                receiver,
                new DeliveryBacklog.Channel(
                        before.pendingWeight() + (becomeDeadLetters ? 0 : weight),
                        before.deadWeight() + (becomeDeadLetters ? weight : 0),
                        before.confirmed()));
        backlog.classes.merge(type, weight, Long::sum);
        return rows;
    }

    private void fill(int receivers, int bytes, boolean becomeDeadLetters) {
        for (long taken = 1; taken > 0; ) {
            taken = 0;
            for (int i = 0; i < receivers; i++) {
                taken += take("down" + i, "Wallet", bytes, becomeDeadLetters);
            }
        }
    }

    @Test
    void noMixOfReceiversAndSizesExceedsTheCapacity() {
        var random = new SplittableRandom(1);
        for (int i = 0; i < 100_000; i++) {
            take("r" + random.nextInt(30_000), "c" + random.nextInt(20), 1 << random.nextInt(19), random.nextBoolean());
        }

        assertThat(backlog.weight()).isBetween(policy.capacity() / 2, policy.capacity());
    }

    @Test
    void thousandsOfReceiversThatAreDownLeaveRoomForAnyMessageToAnother() {
        fill(5_000, SMALL, false);

        assertThat(room("up", "Wallet", LARGEST)).isOne();
    }

    @Test
    void aReceiverThatConfirmsGetsAWindowBesideThousandsThatAreDown() {
        fill(5_000, SMALL, false);
        backlog.channels.put("up", new DeliveryBacklog.Channel(0, 0, 30));

        assertThat(room("up", "Wallet", SMALL)).isEqualTo(30);
    }

    @Test
    void largeMessagesCrowdOutNeitherSmallOnesNorOtherClasses() {
        fill(5_000, LARGEST, false);

        assertThat(room("up", "Wallet", LARGEST)).isZero();
        assertThat(room("up", "Wallet", 100_000)).isOne();
        assertThat(room("up", "Order", LARGEST)).isOne();
    }

    @Test
    void deadLettersStopTheirOwnReceiversBeforeTheyFillTheRelay() {
        fill(1_000, SMALL, true);

        assertThat(room("down0", "Wallet", SMALL)).isZero();
        assertThat(room("up", "Wallet", LARGEST)).isOne();
    }

    @Test
    void hundredsOfDeadLettersDoNotStopTheirReceiver() {
        fill(1, SMALL, true);

        assertThat(backlog.channel("down0").deadWeight()).isGreaterThan(1_000L * (SMALL + DeliveryBacklog.OVERHEAD));
    }

    @Test
    void theSmallestHeapHasRoomForTheLargestMessage() {
        var row = new OldestRow("up", "Wallet", LARGEST);

        assertThat(AdmissionPolicy.forHeap(16 << 20).allowance(backlog, row)).isGreaterThanOrEqualTo(row.weight());
    }
}
