package dev.casty.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.cluster.wire.MalformedException;
import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ActorNameCacheTest {
    private final ActorNameCache recent = new ActorNameCache();

    private static ByteBuf written(String name) {
        var out = Unpooled.buffer();
        Primitives.writeString(out, name);
        return out.writeByte(77);
    }

    @Test
    void aRepeatedNameIsReused() {
        var first = recent.read(written("cart-7"));
        assertThat(first.name()).isEqualTo("cart-7");
        var again = written("cart-7");
        assertThat(recent.read(again)).isSameAs(first);
        assertThat(again.readByte()).isEqualTo((byte) 77);
    }

    @Test
    void collidingNamesAreNotConfused() {
        var random = new SplittableRandom(1);
        for (int i = 0; i < 20_000; i++) {
            var name = "käse-" + random.nextInt(3_000);
            assertThat(recent.read(written(name)).name()).isEqualTo(name);
        }
    }

    @Test
    void anInvalidNameIsRejected() {
        assertThatThrownBy(() -> recent.read(written(""))).isInstanceOf(MalformedException.class);
        var truncated = written("cart-7");
        truncated.writerIndex(4);
        assertThatThrownBy(() -> recent.read(truncated)).isInstanceOf(MalformedException.class);
        var oversize = written("x".repeat(ActorAddress.MAX_NAME_BYTES + 1));
        assertThatThrownBy(() -> recent.read(oversize)).isInstanceOf(MalformedException.class);
    }

    @Test
    void aCachedNameSurvivesARoundTrip() {
        var read = recent.read(written("käse"));
        assertThat(read.utf8()).isEqualTo("käse".getBytes(StandardCharsets.UTF_8));
        var out = Unpooled.buffer();
        read.write(out);
        assertThat(ActorAddress.read(out)).isEqualTo(read).isNotSameAs(read);
    }
}
