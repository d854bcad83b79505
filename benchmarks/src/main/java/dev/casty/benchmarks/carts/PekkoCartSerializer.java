package dev.casty.benchmarks.carts;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorRefResolver;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.serialization.SerializerWithStringManifest;

/** A binary serializer for the commands of a Pekko cart, so that Pekko doesn't pay for reflective data binding. */
public final class PekkoCartSerializer extends SerializerWithStringManifest {
    private static final int IDENTIFIER = 7_001;

    private final ActorRefResolver refs;

    public PekkoCartSerializer(ExtendedActorSystem system) {
        refs = ActorRefResolver.get(Adapter.toTyped(system));
    }

    @Override
    public int identifier() {
        return IDENTIFIER;
    }

    @Override
    public String manifest(Object message) {
        return "c";
    }

    @Override
    public byte[] toBinary(Object message) {
        var command = (PekkoCart.Command) message;
        var replyTo = refs.toSerializationFormat(command.replyTo()).getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(Long.BYTES + replyTo.length)
                .putLong(command.quantity())
                .put(replyTo)
                .array();
    }

    @Override
    public Object fromBinary(byte[] bytes, String manifest) {
        var replyTo = new String(bytes, Long.BYTES, bytes.length - Long.BYTES, StandardCharsets.UTF_8);
        return new PekkoCart.Command(ByteBuffer.wrap(bytes).getLong(), refs.resolveActorRef(replyTo));
    }
}
