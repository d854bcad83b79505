package dev.casty.runtime.durable.raw;

import dev.casty.codec.Codec;
import dev.casty.codec.Surroundings;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.durable.signature.Signatures;
import io.netty.buffer.Unpooled;

/**
 * Decodes a stored message or event, which another release may have written. The rules are those between nodes: an
 * unknown component is ignored with a warning, unless it is required.
 *
 * @param name the simple name of the message's class
 * @param signature this release's signature of that class
 */
public record MessageReader(String name, Codec<?> codec, String signature, Surroundings surroundings) {
    /**
     * Decodes a message.
     *
     * @throws dev.casty.codec.CodecException if its type has changed incompatibly, or it has a required component that
     *     this release lacks
     */
    public Object read(byte[] bytes, String storedSignature) {
        Signatures.requireReadable(storedSignature, signature);
        var unknown = UnknownComponents.between(storedSignature, signature);
        var required = unknown == null ? null : unknown.findRequired(bytes);
        if (required != null) {
            throw new RequiredComponentException(name, UnknownComponentLog.printable(required));
        }
        var message = Placeholders.read(bytes, storedSignature, signature, this::decode);
        var ignored = unknown == null ? null : unknown.find(bytes);
        if (unknown != null && ignored != null) {
            UnknownComponentLog.report("a stored " + name, ignored);
            OriginalForm.remember(message, bytes, storedSignature, unknown);
        }
        return message;
    }

    private Object decode(byte[] bytes) {
        return codec.read(new Unpacker(Unpooled.wrappedBuffer(bytes), surroundings));
    }
}
