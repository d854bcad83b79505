package dev.casty.spi;

import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;

/**
 * Serializes the constructor arguments of a spec, for the journal or for the node that will run the actor.
 * {@link ActorType#factory} reads them. The encoding is an array that starts with the constructor's key, which consists
 * of its parameter types and names, followed by one value for each parameter.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface Arguments {
    /** The arguments of a constructor without parameters. */
    Arguments NONE = out -> {
        begin(out, "", 0);
        out.leave();
    };

    /**
     * Writes the arguments as one MessagePack value.
     *
     * @throws CodecException if an argument is not serializable; the message names it
     */
    void write(Packer out);

    /**
     * Returns arguments that always fail to serialize, because one of them has no codec.
     *
     * @param what a description of the argument
     * @param path the path to the unserializable type, such as {@code sink -> OutputStream}
     * @param reason why that type is not serializable
     */
    static Arguments unencodable(String what, String path, String reason) {
        return out -> {
            throw new CodecException(what + " can't travel: " + reason + " (" + path + ")");
        };
    }

    /** Writes the array header and the constructor's key, and enters the array. */
    static void begin(Packer out, String constructor, int arguments) {
        out.packArrayHeader(1 + arguments);
        out.enter();
        out.packString(constructor);
    }

    /** Enters the array and returns the constructor's key. */
    static String begin(Unpacker in) {
        if (in.unpackArrayHeader() < 1) {
            throw new CodecException("expected a constructor and its arguments");
        }
        in.enter();
        return in.unpackString();
    }

    /** Leaves the array after the last argument has been read, and returns {@code factory}. */
    static <A> ActorFactory<A> end(Unpacker in, ActorFactory<A> factory) {
        in.leave();
        return factory;
    }

    /** Creates the exception for a constructor that this version of the class doesn't have. */
    static CodecException unknown(String actor) {
        return new CodecException(
                actor + " has no constructor on this node that accepts the arguments, or one of them can't be"
                        + " deserialized: deploy the same version on all nodes");
    }
}
