package dev.casty.cluster.link;

import dev.casty.codec.Unpacker;
import dev.casty.runtime.host.DeliveryPosition;
import io.netty.buffer.ByteBuf;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The trailer that marks an ask as a reliable delivery and carries its sequence numbers.
 *
 * <p>It follows the message and precedes any {@link TypeExchange} trailer. Versions without deliveries stop reading
 * after the message, and treat it as a plain ask.
 */
public final class DeliveryTrailer {
    /** Ends the trailer, and is long enough not to occur by accident. */
    private static final long MAGIC = 0x4341_5354_597e_d31fL;

    private static final int BYTES = 4 * Long.BYTES;

    /** The trailer has a fixed size, so the generation is sent as a header, which earlier versions ignore. */
    private static final String GENERATION = "casty-gen";

    private DeliveryTrailer() {}

    /** Returns the headers to send with an ask, including the sender's journal generation if it is a delivery. */
    public static Map<String, String> headers(Map<String, String> others, @Nullable DeliveryPosition delivery) {
        if (delivery == null || delivery.generation() < 0) {
            return others;
        }
        var headers = new LinkedHashMap<String, String>();
        headers.put(GENERATION, Long.toString(delivery.generation()));
        others.forEach(headers::putIfAbsent);
        return headers;
    }

    public static void write(ByteBuf out, @Nullable DeliveryPosition delivery) {
        if (delivery != null) {
            out.writeLong(delivery.sequence())
                    .writeLong(delivery.number())
                    .writeLong(delivery.previous())
                    .writeLong(MAGIC);
        }
    }

    /** Returns the delivery number that follows the payload's message, or null for a plain ask. */
    public static @Nullable DeliveryPosition read(ByteBuf payload) {
        if (payload.readableBytes() < BYTES) {
            return null;
        }
        int start = payload.writerIndex() - BYTES;
        if (isAt(start, payload)) {
            return numberAt(start, payload, -1);
        }
        if (!TypeExchange.hasTrailer(payload)) {
            return null;
        }
        var value = payload.slice();
        int end = endOfValue(value);
        return isAt(end, value) ? numberAt(end, value, generationOf(payload)) : null;
    }

    /** Returns the bytes after the message and after this trailer, if present. */
    static ByteBuf rest(ByteBuf payload) {
        var value = payload.slice();
        int end = endOfValue(value);
        int start = isAt(end, value) ? end + BYTES : end;
        return value.slice(start, value.writerIndex() - start);
    }

    private static int endOfValue(ByteBuf value) {
        var in = new Unpacker(value);
        in.skip();
        return in.offset();
    }

    private static boolean isAt(int start, ByteBuf bytes) {
        return start + BYTES <= bytes.writerIndex() && bytes.getLong(start + BYTES - Long.BYTES) == MAGIC;
    }

    private static long generationOf(ByteBuf payload) {
        var text = TypeExchange.headers(payload).get(GENERATION);
        try {
            return text == null ? -1 : Long.parseLong(text);
        } catch (NumberFormatException e) {
            return Long.MAX_VALUE; // matches no receiver
        }
    }

    private static DeliveryPosition numberAt(int start, ByteBuf bytes, long generation) {
        return new DeliveryPosition(
                bytes.getLong(start),
                bytes.getLong(start + Long.BYTES),
                bytes.getLong(start + 2 * Long.BYTES),
                generation);
    }
}
