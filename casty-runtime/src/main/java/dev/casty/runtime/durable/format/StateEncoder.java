package dev.casty.runtime.durable.format;

import dev.casty.codec.Packer;
import dev.casty.codec.Surroundings;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.dispatch.Runner;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.Arrays;
import java.util.Collection;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Encodes parts of an actor's state into byte arrays. It borrows the worker thread's buffer, because a buffer per actor
 * would be idle most of the time and cold in the CPU cache. Thread-safe.
 */
public final class StateEncoder {
    private static final int INITIAL_BYTES = 256;
    /** A larger buffer is not reused. */
    private static final int MAX_REUSED_BYTES = 16 << 10;

    private final Surroundings surroundings;

    public StateEncoder(Surroundings surroundings) {
        this.surroundings = surroundings;
    }

    public byte[] encode(Consumer<Packer> writer) {
        return Objects.requireNonNull(encodeIfChanged(writer, null), "encoding");
    }

    /** Encodes an array of elements. Returns null if there are none. */
    public <T> byte @Nullable [] encodeAll(Collection<T> elements, BiConsumer<T, Packer> writer) {
        return elements.isEmpty()
                ? null
                : encode(out -> {
                    out.packArrayHeader(elements.size());
                    for (var each : elements) {
                        writer.accept(each, out);
                    }
                });
    }

    /** Like {@link #encode}, but returns null if the result would exceed {@code maxBytes}. */
    public byte @Nullable [] encodeUpTo(int maxBytes, Consumer<Packer> writer) {
        var out = Unpooled.buffer(INITIAL_BYTES, maxBytes);
        try {
            writer.accept(new Packer(out, surroundings));
        } catch (IndexOutOfBoundsException full) {
            return null;
        }
        return ByteBufUtil.getBytes(out);
    }

    /** Like {@link #encode}, but returns null if the result equals the given previous encoding. */
    public byte @Nullable [] encodeIfChanged(Consumer<Packer> writer, byte @Nullable [] previous) {
        var runner = Runner.current();
        // The buffer is taken from the worker, because a user's codec may call this method recursively.
        var reused = runner == null ? null : runner.takeBuffer();
        var out = reused == null ? Unpooled.buffer(INITIAL_BYTES) : reused.clear();
        writer.accept(new Packer(out, surroundings));
        var encoding = copyIfChanged(out, previous);
        if (runner != null && out.capacity() <= MAX_REUSED_BYTES) {
            runner.returnBuffer(out);
        }
        return encoding;
    }

    private static byte @Nullable [] copyIfChanged(ByteBuf out, byte @Nullable [] previous) {
        int start = out.arrayOffset();
        int end = start + out.readableBytes();
        return previous != null && Arrays.equals(out.array(), start, end, previous, 0, previous.length)
                ? null
                : Arrays.copyOfRange(out.array(), start, end);
    }

    /** Concatenates the elements of two MessagePack arrays. */
    public byte[] concat(byte[] array, byte[] more) {
        var first = reader(array);
        var second = reader(more);
        int count = first.unpackArrayHeader() + second.unpackArrayHeader();
        return encode(out -> {
            out.packArrayHeader(count);
            out.buffer().writeBytes(array, first.offset(), array.length - first.offset());
            out.buffer().writeBytes(more, second.offset(), more.length - second.offset());
        });
    }

    public Unpacker reader(byte[] encoding) {
        return new Unpacker(Unpooled.wrappedBuffer(encoding), surroundings);
    }
}
