package dev.casty.cluster.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.casty.cluster.transport.Lane;
import dev.casty.cluster.transport.LeakCheck;
import dev.casty.cluster.transport.Transport;
import dev.casty.cluster.transport.TransportCounters;
import dev.casty.depth.Slow;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(LeakCheck.class)
@Slow
class SendQueuesTest {

    private final TransportCounters counters = new TransportCounters();
    private final SendQueues outgoing = new SendQueues(counters);
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final ByteBuf wire = Unpooled.buffer();

    private record Sent(Lane lane, int bytes) {}

    @AfterEach
    void close() {
        outgoing.drop();
        channel.finishAndReleaseAll();
    }

    private static ByteBuf frame(int bytes) {
        return Unpooled.buffer(bytes).writeZero(bytes);
    }

    private int fill(Lane lane, int bytes) {
        int frames = 0;
        while (outgoing.offer(lane, frame(bytes))) {
            frames++;
        }
        return frames;
    }

    /** Writes one batch and returns its frames. */
    private List<Sent> run() {
        outgoing.write(channel);
        for (ByteBuf out = channel.readOutbound(); out != null; out = channel.readOutbound()) {
            wire.writeBytes(out);
            out.release();
        }
        var sent = new ArrayList<Sent>();
        while (wire.isReadable()) {
            int bytes = wire.readUnsignedMedium();
            sent.add(new Sent(Lane.BY_NUMBER.get(wire.readByte()), bytes));
            wire.skipBytes(bytes);
        }
        return sent;
    }

    @Test
    void aFrameConsistsOfLengthLaneAndPayload() {
        outgoing.offer(Lane.REPLICATION, Unpooled.wrappedBuffer(new byte[] {7, 8, 9}));
        outgoing.write(channel);

        ByteBuf sent = channel.readOutbound();
        assertThat(sent).isEqualTo(Unpooled.wrappedBuffer(new byte[] {0, 0, 3, 2, 7, 8, 9}));
        sent.release();
    }

    @Test
    void controlFramesOvertakeAllOthers() {
        for (var lane : List.of(Lane.MESSAGES, Lane.REPLICATION, Lane.BULK)) {
            fill(lane, 1_000);
        }
        run();

        outgoing.offer(Lane.CONTROL, frame(10));

        assertThat(run()).startsWith(new Sent(Lane.CONTROL, 10));
    }

    @Test
    void aBatchIsLimitedInSize() {
        fill(Lane.BULK, 10_000);

        assertThat(run()).hasSize(7);
        assertThat(outgoing.isEmpty()).isFalse();
    }

    @Test
    void lanesShareBandwidthByBytesNotByFrames() {
        fill(Lane.MESSAGES, 100);
        fill(Lane.REPLICATION, 5_000);
        fill(Lane.BULK, 60_000);

        var sent = new ArrayList<Sent>();
        for (int i = 0; i < 21; i++) {
            sent.addAll(run());
        }

        int largest = 60_000 + FrameHandler.HEADER_BYTES;
        int all = sent.stream()
                .mapToInt(each -> each.bytes() + FrameHandler.HEADER_BYTES)
                .sum();
        for (var lane : List.of(Lane.MESSAGES, Lane.REPLICATION, Lane.BULK)) {
            int bytes = sent.stream()
                    .filter(each -> each.lane() == lane)
                    .mapToInt(each -> each.bytes() + FrameHandler.HEADER_BYTES)
                    .sum();
            assertThat(bytes).as("%s", lane).isCloseTo(all / 3, within(largest));
        }
    }

    @Test
    void anIdleLaneEarnsNoCredit() {
        fill(Lane.BULK, 10_000);
        for (int i = 0; i < 20; i++) {
            run();
        }
        fill(Lane.MESSAGES, 10_000);

        var sent = run();

        assertThat(sent).contains(new Sent(Lane.BULK, 10_000));
        assertThat(sent.stream().filter(each -> each.lane() == Lane.BULK).count())
                .isBetween(3L, 4L);
    }

    @Test
    void aMessageWaitsForAtMostOneBulkFrame() {
        fill(Lane.BULK, Transport.MAX_FRAME);
        run();

        outgoing.offer(Lane.MESSAGES, frame(10));

        assertThat(run()).startsWith(new Sent(Lane.MESSAGES, 10));
    }

    @Test
    void laneCapacityIncludesPerFrameOverhead() {
        assertThat(fill(Lane.MESSAGES, 1)).isEqualTo(4 * 1024 * 1024 / 65);
        assertThat(fill(Lane.CONTROL, 960)).isEqualTo(1024);
        assertThat(counters.dropped(Lane.MESSAGES).sum()).isEqualTo(1);
        assertThat(counters.dropped(Lane.CONTROL).sum()).isEqualTo(1);
    }

    @Test
    void droppedFramesAreReleasedAndCounted() {
        var frame = frame(10);
        outgoing.offer(Lane.BULK, frame);

        outgoing.drop();

        assertThat(frame.refCnt()).isZero();
        assertThat(counters.dropped(Lane.BULK).sum()).isEqualTo(1);
    }

    @Test
    void nothingIsWrittenToAnUnwritableChannel() {
        outgoing.offer(Lane.CONTROL, frame(10));
        channel.config().setWriteBufferWaterMark(new WriteBufferWaterMark(1, 2));
        channel.write(Unpooled.wrappedBuffer(new byte[10]));

        assertThat(outgoing.write(channel)).isFalse();
        assertThat(outgoing.isEmpty()).isFalse();
    }
}
