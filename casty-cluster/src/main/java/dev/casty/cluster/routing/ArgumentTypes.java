package dev.casty.cluster.routing;

import dev.casty.codec.CodecException;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.durable.signature.Signatures;
import dev.casty.spi.ActorType;
import dev.casty.spi.Arguments;
import io.netty.buffer.ByteBuf;

/**
 * Writes and checks the type signature of a spec's constructor arguments, for nodes that run another version of the
 * program. The signature follows the arguments. Only composite arguments need one, because the
 * constructor's name contains the types of the others.
 */
final class ArgumentTypes {
    private ArgumentTypes() {}

    /** Appends the signature of the arguments that start at the given offset. */
    static void write(ActorType<?, ?> type, ByteBuf out, int arguments) {
        var written = out.slice(arguments, out.writerIndex() - arguments);
        var signature = type.argumentSignature(Arguments.begin(new Unpacker(written)));
        if (!signature.equals(Signatures.UNKNOWN)) {
            new Packer(out).packString(signature);
        }
    }

    /** Throws a {@link CodecException} that names the incompatible part if this node can't decode the arguments. */
    static void requireReadable(ActorType<?, ?> type, ByteBuf arguments) {
        var in = new Unpacker(arguments);
        in.skip();
        if (in.hasRemaining()) {
            try {
                Signatures.requireReadable(
                        in.unpackString(), type.argumentSignature(Arguments.begin(new Unpacker(arguments))));
            } catch (CodecException e) {
                throw new CodecException("the arguments of " + type.name() + " can't be read: " + e.getMessage(), e);
            }
        }
    }
}
