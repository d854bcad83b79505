package dev.casty.benchmarks.topics;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.LongAdder;
import org.apache.pekko.serialization.SerializerWithStringManifest;

/** A binary serializer for the events, so that Pekko doesn't pay for reflective data binding. */
public final class QuoteSerializer extends SerializerWithStringManifest {
    /** The total for all nodes of this JVM. It is static, because Pekko creates the serializers. */
    static final LongAdder BYTES_READ = new LongAdder();

    private static final int IDENTIFIER = 7_002;

    @Override
    public int identifier() {
        return IDENTIFIER;
    }

    @Override
    public String manifest(Object message) {
        return "q";
    }

    @Override
    public byte[] toBinary(Object message) {
        var quote = (Quote) message;
        var text = quote.text().getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(Long.BYTES + text.length)
                .putLong(quote.number())
                .put(text)
                .array();
    }

    @Override
    public Object fromBinary(byte[] bytes, String manifest) {
        BYTES_READ.add(bytes.length);
        var text = new String(bytes, Long.BYTES, bytes.length - Long.BYTES, StandardCharsets.UTF_8);
        return new Quote(ByteBuffer.wrap(bytes).getLong(), text);
    }
}
