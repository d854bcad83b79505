package dev.casty.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.cluster.session.Session;
import dev.casty.cluster.wire.MalformedException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import org.junit.jupiter.api.Test;

class DetouredFrameTest {
    private static ByteBuf frame(int bytes) {
        return Unpooled.wrappedBuffer(new byte[bytes]);
    }

    @Test
    void theWrappedFrameIsUnchanged() {
        var detoured = new DetouredFrame(true, -7).with(Unpooled.wrappedBuffer(new byte[] {1, 2, 3}));
        assertThat(DetouredFrame.read(detoured)).contains(new DetouredFrame(true, -7));
        assertThat(detoured).isEqualTo(Unpooled.wrappedBuffer(new byte[] {1, 2, 3}));
    }

    @Test
    void aDirectFrameIsNotConsumed() {
        var straight = frame(100);
        assertThat(DetouredFrame.read(straight)).isEmpty();
        assertThat(straight.readableBytes()).isEqualTo(100);
    }

    @Test
    void anUnknownKindIsRejected() {
        var detoured = Unpooled.copiedBuffer(new DetouredFrame(true, 1).with(frame(1)));
        detoured.setLong(Long.BYTES, 3);
        assertThatThrownBy(() -> DetouredFrame.read(detoured)).isInstanceOf(MalformedException.class);
    }

    /** This is how versions without relaying handle it. */
    @Test
    void aSessionIgnoresARelayedFrame() {
        var session = Session.first(1, 1, new Session.Effects() {
            @Override
            public void send(ByteBuf frame) {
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
        assertThat(session.receive(2, new DetouredFrame(false, 2).with(frame(10)), 0))
                .isTrue();
        assertThat(session.nextDeadline()).isEqualTo(Long.MAX_VALUE);
    }
}
