package dev.casty.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import org.junit.jupiter.api.Test;

class OutboundBufferTest {
    private final UnpooledByteBufAllocator buffers = new UnpooledByteBufAllocator(false);
    private final OutboundBuffer outbox = new OutboundBuffer(buffers);

    private boolean add(int bytes) {
        return outbox.add(Unpooled.buffer().writeZero(bytes));
    }

    @Test
    void aFlushIsRequestedOncePerTake() {
        assertThat(add(10)).isTrue();
        assertThat(add(10)).isFalse();
        assertThat(take()).isEqualTo(22);
        assertThat(outbox.take()).isEmpty();
        assertThat(outbox.bytes()).isZero();
        assertThat(add(10)).isTrue();
    }

    @Test
    void takeReturnsAllBatches() {
        for (int i = 0; i < 10; i++) {
            add(20_000);
        }
        assertThat(outbox.bytes()).isEqualTo(200_030);

        assertThat(take()).isEqualTo(200_030);

        assertThat(outbox.bytes()).isZero();
    }

    private int take() {
        int bytes = 0;
        for (var batch : outbox.take()) {
            bytes += batch.readableBytes();
            batch.release();
        }
        return bytes;
    }

    @Test
    void closeReleasesAllBatchesAndDiscardsLaterItems() {
        for (int i = 0; i < 10; i++) {
            add(20_000);
        }
        assertThat(buffers.metric().usedHeapMemory()).isPositive();

        outbox.close();

        assertThat(add(10)).isFalse();
        assertThat(outbox.bytes()).isZero();
        assertThat(buffers.metric().usedHeapMemory()).isZero();
    }
}
