package dev.casty.journal.tool.command;

import dev.casty.codec.Codec;
import dev.casty.codec.Codecs;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.durable.signature.JdkValues;
import dev.casty.runtime.durable.signature.TypeShape.Scalar;
import io.netty.buffer.Unpooled;
import java.util.Map;
import java.util.Optional;

/** Determines which of the JDK's value types can read a serialized value. */
final class ScalarTypes {
    /** The types to which the schema check lets a type change, by signature letter and narrowest first. */
    private static final Map<Character, String> WIDER = Map.of(
            'B', "SIJFDNE",
            'S', "IJFDNE",
            'C', "IJFDNE",
            'I', "JDNE",
            'J', "NE",
            'N', "E",
            'F', "D",
            'A', "T",
            'r', "T");

    private ScalarTypes() {}

    static boolean canRead(Scalar type, byte[] value) {
        var in = new Unpacker(Unpooled.wrappedBuffer(value));
        char letter = type.letter();
        try {
            var _ = JdkValues.supports(letter)
                    ? JdkValues.read(letter, in)
                    : codecOf(letter).read(in);
            return true;
        } catch (RuntimeException _) { // the JDK's factories throw exceptions of their own
            return false;
        }
    }

    /** Returns the narrowest type to which {@code type} may have been widened, and that can read the value. */
    static Optional<Scalar> widenedFor(Scalar type, byte[] value) {
        return WIDER.getOrDefault(type.letter(), "")
                .chars()
                .mapToObj(each -> new Scalar((char) each))
                .filter(each -> canRead(each, value))
                .findFirst();
    }

    private static Codec<?> codecOf(char letter) {
        return switch (letter) {
            case 'Z' -> Codecs.BOOLEAN;
            case 'B' -> Codecs.BYTE;
            case 'S' -> Codecs.SHORT;
            case 'I' -> Codecs.INTEGER;
            case 'J' -> Codecs.LONG;
            case 'F' -> Codecs.FLOAT;
            case 'D' -> Codecs.DOUBLE;
            case 'T' -> Codecs.STRING;
            case 'A' -> Codecs.URI;
            case 'X' -> Codecs.BYTE_ARRAY;
            case 'r' -> Codecs.ZONE_ID;
            default -> throw new AssertionError("no codec for the signature letter " + letter);
        };
    }
}
