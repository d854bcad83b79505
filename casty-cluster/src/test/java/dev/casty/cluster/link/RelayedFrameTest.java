package dev.casty.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.cluster.session.ReliableSession;
import dev.casty.cluster.wire.MalformedException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Test;

class RelayedFrameTest {
    private static ByteBuf frame(int bytes) {
        return Unpooled.wrappedBuffer(new byte[bytes]);
    }

    @Test
    void theWrappedFrameIsUnchanged() {
        var detoured = new RelayedFrame(true, -7).prependTo(Unpooled.wrappedBuffer(new byte[] {1, 2, 3}));
        assertThat(RelayedFrame.read(detoured)).contains(new RelayedFrame(true, -7));
        assertThat(detoured).isEqualTo(Unpooled.wrappedBuffer(new byte[] {1, 2, 3}));
    }

    @Test
    void aDirectFrameIsNotConsumed() {
        var straight = frame(100);
        assertThat(RelayedFrame.read(straight)).isEmpty();
        assertThat(straight.readableBytes()).isEqualTo(100);
    }

    @Test
    void anUnknownKindIsRejected() {
        var detoured = Unpooled.copiedBuffer(new RelayedFrame(true, 1).prependTo(frame(1)));
        detoured.setLong(Long.BYTES, 3);
        assertThatThrownBy(() -> RelayedFrame.read(detoured)).isInstanceOf(MalformedException.class);
    }

    /** This is how versions without relaying handle it. */
    @Test
    void aSessionIgnoresARelayedFrame() {
        var session = ReliableSession.first(1, 1, new ReliableSession.Effects() {
            @Override
            public void sendFrame(ByteBuf frame) {
                throw new AssertionError();
            }

            @Override
            public void received(ByteBuf part) {
                throw new AssertionError();
            }

            @Override
            public void restarted() {
                throw new AssertionError();
            }

            @Override
            public void forgotten() {
                throw new AssertionError();
            }

            @Override
            public void acknowledged(long bytes) {
                throw new AssertionError();
            }
        });
        assertThat(session.receive(2, new RelayedFrame(false, 2).prependTo(frame(10)), 0))
                .isTrue();
        assertThat(session.nextDeadline()).isEqualTo(Long.MAX_VALUE);
    }
}
