package dev.casty.cluster.link;

import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.actor.delivery.DeliveryPosition;
import dev.casty.runtime.actor.delivery.DeliveryTerms;
import dev.casty.runtime.actor.delivery.ParkingOffer;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The trailer that marks an ask as a reliable delivery and carries its sequence numbers.
 *
 * <p>It follows the message and precedes any {@link TypeExchange} trailer.
 */
public final class DeliveryTrailer {
    /** Ends the trailer, and is long enough not to occur by accident. */
    private static final long MAGIC = 0x4341_5354_597e_d31fL;

    private static final int BYTES = 4 * Long.BYTES;

    // The trailer has a fixed size, so further values are sent as headers.
    private static final String GENERATION = "casty-gen";
    private static final String TERMS = "casty-terms";
    private static final String PREVIOUS = "casty-prev";
    private static final String GIVEN_UP = "casty-given-up";
    private static final String PARKING = "casty-parking";
    private static final String LOST = "casty-lost";

    /**
     * A generation that matches no receiver, and a predecessor that none has handled. A compensation or a delivery to an
     * existing actor names it in the trailer and its real predecessor in a header, so that it is rejected as early
     * unless its terms arrive with it.
     */
    private static final long UNREACHABLE = Long.MAX_VALUE;

    private static final int USUAL_TERMS_BYTES = 16;

    private DeliveryTrailer() {}

    /** Returns the headers to send with an ask, including the generation and the terms of a delivery. */
    public static Map<String, String> headers(Map<String, String> others, @Nullable DeliveryPosition delivery) {
        if (delivery == null || (delivery.generation() < 0 && delivery.terms() == null && delivery.parking() == null)) {
            return others;
        }
        var headers = new LinkedHashMap<String, String>();
        if (delivery.generation() >= 0) {
            headers.put(GENERATION, Long.toString(delivery.generation()));
        }
        var terms = delivery.terms();
        if (terms != null) {
            headers.put(TERMS, encode(terms));
        }
        if (needsTerms(delivery)) {
            headers.put(PREVIOUS, Long.toString(delivery.previous()));
        }
        if (delivery.isGivenUp()) {
            headers.put(GIVEN_UP, "1");
        }
        if (delivery.parking() != null) {
            headers.put(PARKING, delivery.parking().text());
        }
        if (delivery.lostMillis() > 0) {
            headers.put(LOST, Long.toString(delivery.lostMillis()));
        }
        others.forEach(headers::putIfAbsent);
        return headers;
    }

    private static boolean needsTerms(DeliveryPosition delivery) {
        var terms = delivery.terms();
        return terms != null && terms.kind().needsTerms();
    }

    public static void write(ByteBuf out, @Nullable DeliveryPosition delivery) {
        if (delivery != null) {
            out.writeLong(delivery.sequence())
                    .writeLong(delivery.number())
                    .writeLong(needsTerms(delivery) ? UNREACHABLE : delivery.previous())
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
            return positionAt(start, payload, Map.of());
        }
        if (!TypeExchange.hasTrailer(payload)) {
            return null;
        }
        var value = payload.slice();
        int end = endOfValue(value);
        return isAt(end, value) ? positionAt(end, value, TypeExchange.headers(payload)) : null;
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

    private static long numberIn(String header, long ifMalformed) {
        try {
            return Long.parseLong(header);
        } catch (NumberFormatException _) {
            return ifMalformed;
        }
    }

    private static String encode(DeliveryTerms terms) {
        var out = Unpooled.buffer(USUAL_TERMS_BYTES);
        terms.write(new Packer(out));
        return Base64.getEncoder().withoutPadding().encodeToString(ByteBufUtil.getBytes(out));
    }

    private static DeliveryTerms decode(String terms) {
        try {
            return DeliveryTerms.read(
                    new Unpacker(Unpooled.wrappedBuffer(Base64.getDecoder().decode(terms))));
        } catch (IllegalArgumentException e) {
            throw new CodecException("the terms of a delivery are not Base64", e);
        }
    }

    private static DeliveryPosition positionAt(int start, ByteBuf bytes, Map<String, String> headers) {
        long previous = bytes.getLong(start + 2 * Long.BYTES);
        var generation = headers.get(GENERATION);
        var terms = headers.get(TERMS);
        var parking = headers.get(PARKING);
        var hiddenPrevious = previous == UNREACHABLE && terms != null ? headers.get(PREVIOUS) : null;
        return new DeliveryPosition(
                bytes.getLong(start),
                bytes.getLong(start + Long.BYTES),
                hiddenPrevious == null ? previous : numberIn(hiddenPrevious, UNREACHABLE),
                generation == null ? -1 : numberIn(generation, UNREACHABLE),
                terms == null ? null : decode(terms),
                headers.containsKey(GIVEN_UP),
                parking == null ? null : ParkingOffer.parse(parking),
                numberIn(headers.getOrDefault(LOST, "0"), 0));
    }
}
