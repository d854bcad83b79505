package dev.casty.cluster.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.cluster.wire.MalformedException;
import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ItemReassemblerTest {
    private static final int MAX = 100_000;

    private final ItemReassembler assembly = new ItemReassembler(MAX);
    private final List<byte[]> items = new ArrayList<>();

    private void take(ByteBuf item) {
        // Simulates a consumer that doesn't read the whole item.
        var bytes = new byte[item.readableBytes()];
        item.getBytes(item.readerIndex(), bytes);
        item.skipBytes(bytes.length / 2);
        items.add(bytes);
    }

    @Test
    void itemsAreReassembledWhereverTheStreamIsSplit() {
        var random = new SplittableRandom(7);
        var stream = Unpooled.buffer();
        var said = new ArrayList<byte[]>();
        for (int i = 0; i < 300; i++) {
            var item = new byte[i % 50 == 0 ? random.nextInt(1, MAX + 1) : random.nextInt(1, 300)];
            random.nextBytes(item);
            said.add(item);
            Primitives.writeVarint(stream, item.length);
            stream.writeBytes(item);
        }
        while (stream.isReadable()) {
            int length = Math.min(stream.readableBytes(), random.nextInt(10) == 0 ? 60_000 : random.nextInt(1, 500));
            assembly.add(stream.readSlice(length), this::take);
        }
        assertThat(items).hasSameSizeAs(said);
        for (int i = 0; i < said.size(); i++) {
            assertThat(Arrays.equals(items.get(i), said.get(i))).as("item " + i).isTrue();
        }
    }

    @Test
    void aFailingItemDoesNotAffectOthers() {
        var stream = Unpooled.buffer();
        for (int i = 0; i < 10; i++) {
            Primitives.writeVarint(stream, 2);
            stream.writeByte(i).writeByte(-i);
        }
        while (stream.isReadable()) {
            assembly.add(stream.readSlice(Math.min(stream.readableBytes(), 16)), item -> {
                take(item);
                switch (items.size()) {
                    case 2, 8 -> throw new IllegalStateException("can't be handled");
                    case 5 -> throw new ExceptionInInitializerError("can't be handled either");
                    default -> {}
                }
            });
        }
        assertThat(items)
                .containsExactly(IntStream.range(0, 10)
                        .mapToObj(i -> new byte[] {(byte) i, (byte) -i})
                        .toArray(byte[][]::new));
    }

    @Test
    void anInvalidLengthIsRejected() {
        assertThatThrownBy(() -> assembly.add(Unpooled.wrappedBuffer(new byte[] {0}), this::take))
                .isInstanceOf(MalformedException.class);
        assembly.clear();
        var large = Unpooled.buffer();
        Primitives.writeVarint(large, MAX + 1);
        assertThatThrownBy(() -> assembly.add(large, this::take)).isInstanceOf(MalformedException.class);
        assembly.clear();
        assertThatThrownBy(() -> assembly.add(Unpooled.wrappedBuffer(new byte[] {-1, -1, -1, -1, -1, 1}), this::take))
                .isInstanceOf(MalformedException.class);
    }
}
