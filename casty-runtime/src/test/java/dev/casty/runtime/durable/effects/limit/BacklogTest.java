package dev.casty.runtime.durable.effects.limit;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.runtime.actor.delivery.QueueTicket;
import dev.casty.spi.LimitSettings;
import java.util.Comparator;
import java.util.PriorityQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BacklogTest {
    private static final LimitSettings LIMIT = new LimitSettings("provider", 8, 0, 0);
    private static final long START_MILLIS = 1_000_000;
    private static final long FULL = Integer.MAX_VALUE;

    @ParameterizedTest
    @CsvSource({"0, 400", "16, 1638", "64, 6553", "4096, 10000"})
    void theQueueIsSizedByItsShareOfTheHeap(long megabytes, int capacity) {
        var backlog = new Backlog(1, () -> megabytes << 20);

        assertThat(backlog.arrive(QueueTicket.NONE, capacity - 1, LIMIT, 1, START_MILLIS))
                .isNull();
        assertThat(backlog.arrive(QueueTicket.NONE, capacity, LIMIT, 1, START_MILLIS))
                .isNotNull();
    }

    @Test
    void sendersThatKeepReturningTooEarlyBackOff() {
        var backlog = new Backlog(1, () -> 0);
        var tickets = new PriorityQueue<>(Comparator.comparingLong(QueueTicket::wakeMillis));
        for (int each = 0; each < 5_000; each++) {
            tickets.add(requireNonNull(backlog.arrive(QueueTicket.NONE, FULL, LIMIT, 1, START_MILLIS)));
        }

        // The estimate of 1,000 permits a second would recall 600,000 senders in these ten minutes.
        int returns = 0;
        for (; tickets.element().wakeMillis() < START_MILLIS + 600_000; returns++) {
            var ticket = tickets.remove();
            tickets.add(requireNonNull(backlog.arrive(ticket, FULL, LIMIT, 1, ticket.wakeMillis())));
        }

        assertThat(returns).isLessThan(60_000);
        assertThat(backlog.parked(START_MILLIS + 600_000)).isEqualTo(5_000);
    }
}
