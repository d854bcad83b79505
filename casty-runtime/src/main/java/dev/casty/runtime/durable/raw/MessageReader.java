package dev.casty.runtime.durable.raw;

import dev.casty.codec.Codec;
import dev.casty.codec.Surroundings;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.durable.signature.Signatures;
import io.netty.buffer.Unpooled;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.LoggerFactory;

/**
 * Decodes a stored message or event, which another release may have written. The rules are those between nodes: an
 * unknown component is ignored with a warning, unless it is required.
 *
 * @param name the simple name of the message's class
 * @param signature this release's signature of that class
 */
public record MessageReader(String name, Codec<?> codec, String signature, Surroundings surroundings) {
    private static final int MAX_LOGGED = 1_000;
    private static final int MAX_NAME_LENGTH = 100;

    /** Shared by all systems, like the log itself. */
    private static final Set<String> LOGGED = ConcurrentHashMap.newKeySet();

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
            throw new RequiredComponentException(name, printable(required));
        }
        var message = Placeholders.read(bytes, storedSignature, signature, this::decode);
        var ignored = unknown == null ? null : unknown.find(bytes);
        if (ignored != null && LOGGED.size() < MAX_LOGGED && LOGGED.add(name + "." + ignored)) {
            LoggerFactory.getLogger(MessageReader.class)
                    .warn(
                            "A stored {} has a value in the component {}, which this release doesn't have, and is"
                                    + " handled without it. Mark the component @Required if that is not acceptable",
                            name,
                            printable(ignored));
        }
        return message;
    }

    private Object decode(byte[] bytes) {
        return codec.read(new Unpacker(Unpooled.wrappedBuffer(bytes), surroundings));
    }

    private static String printable(String component) {
        return Descriptions.abbreviate(component, MAX_NAME_LENGTH).replaceAll("\\p{Cntrl}", "?");
    }
}
