package dev.casty.spi;

import dev.casty.ActorRef;
import dev.casty.Recipient;
import dev.casty.ReplyTo;
import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Surroundings;
import dev.casty.codec.Unpacker;
import java.util.Collection;
import java.util.List;

/**
 * Converts refs to serialized addresses and back. In a journal an address is a path, and in a cluster it can also
 * identify a node. The runtime implements this interface. Each method writes or reads one MessagePack value.
 * Implementations are thread-safe.
 *
 * @since 0.1.0
 */
public interface Addresses extends Surroundings {
    /** Writes the address of an actor. */
    void packActor(Packer out, Target actor);

    /** Reads the address of an actor of this type. The actor may have stopped since the address was written. */
    Target unpackActor(Unpacker in, ActorType<?, ?> type);

    /** Writes the address of an actor together with its type. */
    void packAnyActor(Packer out, ActorRef actor);

    /**
     * Reads an address and a type, as written by {@link #packAnyActor}.
     *
     * @throws CodecException if the type is unknown in this process
     */
    ActorRef unpackAnyActor(Unpacker in);

    /**
     * Writes the address of a recipient, which is either an actor or the caller of an ask.
     *
     * @param protocol the messages that can be sent to the recipient
     * @throws CodecException if the recipient is the application's own implementation of the interface
     */
    void packRecipient(Packer out, Recipient<?> recipient, Protocol protocol);

    /** Reads the address of a recipient. The result is a {@link ReplyTo} if the recipient is the caller of an ask. */
    Recipient<?> unpackRecipient(Unpacker in, Protocol protocol);

    /** Returns the application's actor classes, or none if this mapping doesn't know them. */
    default Collection<ActorType<?, ?>> actorTypes() {
        return List.of();
    }

    /**
     * Returns the address mapping in the context of a packer or unpacker.
     *
     * @throws CodecException if the context does not belong to an actor system
     */
    static Addresses of(Surroundings surroundings) {
        if (surroundings instanceof Addresses addresses) {
            return addresses;
        }
        throw new CodecException("a ref can't be serialized or deserialized without an actor system");
    }
}
