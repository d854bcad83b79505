package dev.casty.journal;

import dev.casty.ActorContext;
import dev.casty.ActorRef;
import dev.casty.ActorSystem;
import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.durable.parts.StoredMessage;
import dev.casty.runtime.durable.raw.OriginalForm;
import dev.casty.runtime.durable.signature.Signatures;
import dev.casty.runtime.durable.signature.TypeShape;
import dev.casty.spi.GeneratedRef;
import dev.casty.spi.MessageCodecs;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.Objects;

/**
 * Serializes messages to keyed actors for storage outside the journal, such as an outbox table. The serialized form
 * identifies actors only by class and key, so it is valid in any process of the application. Thread-safe.
 *
 * @since 0.1.0
 */
public final class KeyedMessages {
    private final KeyedAddresses addresses;

    /**
     * A serialized message with its receiver.
     *
     * @param receiver the actor's name
     * @param receiverType the stable name of the actor's class
     * @param messageType the stable name of the message's class
     * @param signature the type signature of the message
     * @param payload the message as MessagePack; not copied
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Encoded(String receiver, String receiverType, String messageType, String signature, byte[] payload) {}

    /** Creates an instance for the actors of a system. */
    public KeyedMessages(ActorSystem system) {
        addresses = new KeyedAddresses(Objects.requireNonNull(system, "system"));
    }

    /**
     * Serializes a message.
     *
     * @throws IllegalArgumentException if the receiver doesn't accept the message, if the message is not serializable,
     *     or if the receiver or a ref in the message is not a keyed actor of this system
     */
    public Encoded encode(ActorRef receiver, Object message) {
        var ref = GeneratedRef.of(receiver);
        var type = ref.actorType();
        int number = type.messages().indexOf(message.getClass());
        if (number < 0) {
            throw new IllegalArgumentException(type.name() + " does not accept " + Descriptions.name(message));
        }
        var codecs = type.codecs();
        var buffer = Unpooled.buffer();
        try {
            codecs.message(number).write(new Packer(buffer, addresses), message);
            return new Encoded(
                    addresses.nameOf(ref),
                    type.stableName(),
                    codecs.stableName(number),
                    codecs.signature(number),
                    ByteBufUtil.getBytes(buffer));
        } catch (CodecException e) {
            throw new IllegalArgumentException(
                    Descriptions.name(message) + " can't be stored for " + receiver + ": " + e.getMessage(), e);
        } finally {
            buffer.release();
        }
    }

    /**
     * Deserializes a message, and {@linkplain ActorContext#deliverTo delivers} it from a durable actor's handler. If
     * this method throws, nothing is delivered.
     *
     * @throws CodecException if this program lacks the actor class, or can't read the key or all of the message
     */
    public void deliver(Encoded encoded, ActorContext<?> sender) {
        var receiver = addresses.resolve(encoded.receiverType(), encoded.receiver());
        var stored = new StoredMessage(encoded.messageType(), encoded.signature(), encoded.payload());
        var message = stored.decode(receiver.actorType(), addresses);
        var delivering = sender.deliverTo(receiver);
        if (delivering.target() instanceof StoredMessage.Forwarder target && keepsItsForm(stored, receiver)) {
            target.forward(message, stored);
            return;
        }
        var original = OriginalForm.of(message);
        if (original != null) {
            throw new CodecException("a " + stored.simpleName() + " with a ref can't be delivered without losing its"
                    + " component " + original.component() + ". Run a release that has that component");
        }
        delivering.tellUntyped(message);
    }

    /**
     * Encoding another release's message again would lose the components and marks that this release lacks. A ref has
     * another form in a state than here, so a message that may contain one can only be encoded again.
     */
    private static boolean keepsItsForm(StoredMessage stored, GeneratedRef receiver) {
        var type = receiver.actorType();
        var current = type.codecs().signature(MessageCodecs.numberOfStored(type, stored.className()));
        return !stored.signature().equals(current)
                && Signatures.hasMarks(stored.signature())
                && !TypeShape.mayContainRefs(Signatures.parse(stored.signature()));
    }
}
