package dev.casty.spi;

import dev.casty.codec.Codec;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Serializes an exception for a caller on another node. The codec doesn't handle the cause, which is serialized
 * separately and passed to {@link #read}. Implementations are stateless.
 *
 * @param <E> the exact class of the exceptions; subclasses are not covered
 * @since 0.1.0
 */
public interface ExceptionCodec<E extends Throwable> {
    /** Writes the exception's constructor arguments, except the cause, as one non-nil MessagePack value. */
    void write(Packer out, E exception);

    /**
     * Recreates the exception. If its constructor takes no cause, the caller attaches the cause afterwards.
     *
     * @throws dev.casty.codec.CodecException if the input is not a valid encoding of this exception
     */
    E read(Unpacker in, @Nullable Throwable cause);

    /** Adapts an application's codec. */
    static <E extends Throwable> ExceptionCodec<E> of(Codec<E> codec) {
        return of(codec, thrown -> thrown, (copy, cause) -> copy);
    }

    /**
     * Returns a codec that serializes an exception as its constructor arguments.
     *
     * @param codec the codec for the arguments
     * @param parts extracts the arguments from an exception
     * @param constructor recreates the exception. If it ignores the cause, the cause is attached afterwards
     */
    static <E extends Throwable, P> ExceptionCodec<E> of(
            Codec<P> codec, Function<E, P> parts, BiFunction<P, @Nullable Throwable, E> constructor) {
        return new ExceptionCodec<>() {
            @Override
            public void write(Packer out, E exception) {
                codec.write(out, parts.apply(exception));
            }

            @Override
            public E read(Unpacker in, @Nullable Throwable cause) {
                return constructor.apply(codec.read(in), cause);
            }
        };
    }
}
