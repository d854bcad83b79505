package dev.casty.runtime.durable.effects.outbox;

import static dev.casty.runtime.durable.effects.outbox.DeliveryBackpressure.LIMIT;
import static dev.casty.runtime.durable.effects.outbox.DeliveryBackpressure.STALL_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DeliveryBackpressureTest {
    private final DeliveryBackpressure backpressure = new DeliveryBackpressure();

    private boolean holdsAt(int pending) {
        backpressure.update(pending, 0);
        return backpressure.isHolding();
    }

    @Test
    void anActorIsHeldOnlyAboveTheLimit() {
        assertThat(backpressure.canSkipUpdate(LIMIT)).isTrue();
        assertThat(holdsAt(LIMIT)).isFalse();
        assertThat(holdsAt(LIMIT + 1)).isTrue();
        assertThat(backpressure.canSkipUpdate(LIMIT)).isFalse();
        assertThat(holdsAt(LIMIT)).isFalse();
    }

    @Test
    void onlyACompletedDeliveryPostponesTheStall() {
        backpressure.update(LIMIT + 5, 100);
        backpressure.update(LIMIT + 6, 200);
        assertThat(backpressure.nanosUntilStall(100 + STALL_NANOS)).isZero();

        backpressure.progressed(300);
        assertThat(backpressure.nanosUntilStall(300)).isEqualTo(STALL_NANOS);
    }

    @Test
    void theMailboxIsDrainedHoweverMuchTheBacklogGrows() {
        backpressure.update(LIMIT + 1, 0);

        backpressure.beginDraining();

        assertThat(holdsAt(3 * LIMIT)).isFalse();
    }

    @Test
    void aStallRaisesTheLimitUntilTheBacklogIsGone() {
        backpressure.beginDraining();
        backpressure.drained(2 * LIMIT);

        assertThat(holdsAt(2 * LIMIT)).isTrue();
        assertThat(holdsAt(2 * LIMIT - 1)).isFalse();
        assertThat(holdsAt(LIMIT)).isFalse();
        assertThat(holdsAt(LIMIT + 1)).isTrue();
    }
}
