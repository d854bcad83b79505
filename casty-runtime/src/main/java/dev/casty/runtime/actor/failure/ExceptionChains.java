package dev.casty.runtime.actor.failure;

import dev.casty.codec.Packer;
import dev.casty.codec.Surroundings;
import dev.casty.codec.Unpacker;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.spi.ExceptionType;
import dev.casty.spi.MessageCodecs;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the exception of a refusal with its chain of causes, for a stored reply or for the result of a call. It
 * supports every exception that some actor type of the system can serialize.
 *
 * <p>The encoding is the value of the exception's own codec. If there is a cause, its stable name, its description and
 * its encoding follow. A cause that can't be recreated is replaced by a {@code RuntimeException} with that description.
 *
 * @param codecs the codecs of the actor that refused, which take precedence over those of other actors
 */
public record ExceptionChains(MessageCodecs codecs, Surroundings surroundings) {
    private static final int MAX_CAUSES = 7;
    private static final int MAX_BYTES = 65_536;
    private static final int MAX_DESCRIPTION = 2000;
    private static final byte[] NOTHING = {};

    /** Returns the name that identifies the class of an exception. */
    public String nameOf(Throwable exception) {
        var type = typeOf(exception);
        return type == null ? exception.getClass().getName() : type.stableName();
    }

    /** Returns no bytes if the exception is not serializable. */
    public byte[] encode(Throwable exception) {
        return encode(exception, MAX_CAUSES);
    }

    private byte[] encode(Throwable exception, int causesLeft) {
        var type = typeOf(exception);
        if (type == null) {
            return NOTHING;
        }
        var bytes = Unpooled.buffer();
        var out = new Packer(bytes, surroundings);
        try {
            write(out, type, exception);
        } catch (RuntimeException _) { // from an accessor, or from the codec of a field
            return NOTHING;
        }
        if (bytes.readableBytes() > MAX_BYTES) {
            return NOTHING;
        }
        var cause = exception.getCause();
        if (cause != null && causesLeft > 0) {
            out.packString(nameOf(cause));
            out.packString(Descriptions.abbreviate(Descriptions.describe(cause), MAX_DESCRIPTION));
            out.packBinary(encode(cause, causesLeft - 1));
        }
        return ByteBufUtil.getBytes(bytes);
    }

    /** Returns null if there are no bytes, or if this release doesn't have the class or can't read them as one. */
    public @Nullable Throwable decode(String name, byte[] bytes) {
        return decode(name, bytes, MAX_CAUSES);
    }

    private @Nullable Throwable decode(String name, byte[] bytes, int causesLeft) {
        var type = bytes.length == 0 ? null : typeNamed(name);
        if (type == null) {
            return null;
        }
        try {
            var rest = reader(bytes);
            rest.skip();
            return read(reader(bytes), type, rest.hasRemaining() && causesLeft > 0 ? cause(rest, causesLeft) : null);
        } catch (RuntimeException _) { // from a codec, or from the exception's constructor
            return null;
        }
    }

    private Throwable cause(Unpacker in, int causesLeft) {
        var name = in.unpackString();
        var description = in.unpackString();
        var cause = decode(name, in.unpackBinary(), causesLeft - 1);
        return cause == null ? new RuntimeException(description) : cause;
    }

    private Unpacker reader(byte[] bytes) {
        return new Unpacker(Unpooled.wrappedBuffer(bytes), surroundings);
    }

    private @Nullable ExceptionType<?> typeOf(Throwable exception) {
        var own = ExceptionTypes.of(exception.getClass(), codecs);
        return own == null && surroundings instanceof ExceptionTypes.Source system
                ? system.exceptionTypes().of(exception.getClass())
                : own;
    }

    private @Nullable ExceptionType<?> typeNamed(String name) {
        var own = ExceptionTypes.named(name, codecs);
        return own == null && surroundings instanceof ExceptionTypes.Source system
                ? system.exceptionTypes().named(name)
                : own;
    }

    /** Writes an exception without its cause. The type may be that of a superclass. */
    public static <E extends Throwable> void write(Packer out, ExceptionType<E> type, Throwable exception) {
        type.codec().write(out, type.type().cast(exception));
    }

    /** Reads an exception, and gives it a cause. */
    public static Throwable read(Unpacker in, ExceptionType<?> type, @Nullable Throwable cause) {
        var exception = type.codec().read(in, cause);
        if (exception.getCause() != cause && cause != null) {
            exception.initCause(cause);
        }
        return exception;
    }
}
