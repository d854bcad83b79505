package dev.casty.cluster.failure;

import dev.casty.codec.Codecs;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import dev.casty.spi.ExceptionCodec;
import dev.casty.spi.ExceptionType;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Serializes an exception as the strings and integers that its constructor takes.
 *
 * @param count the number of arguments
 * @param parts extracts the arguments from an exception
 * @param constructor recreates the exception
 */
record PartsCodec<E extends Throwable>(
        int count, Function<E, List<@Nullable Object>> parts, BiFunction<Parts, @Nullable Throwable, E> constructor)
        implements ExceptionCodec<E> {
    /** Reads the serialized arguments in order. */
    record Parts(Unpacker in) {
        @Nullable
        String text() {
            return in.unpackNullable(Codecs.STRING);
        }

        int number() {
            return in.unpackInt();
        }
    }

    /** Describes an exception whose constructor takes a message and a cause. */
    @SuppressWarnings("NullAway") // either may be null, regardless of the constructor's annotations
    static <E extends Throwable> ExceptionType<E> caused(Class<E> type, BiFunction<String, Throwable, E> constructor) {
        return made(type, 1, each -> parts(each.getMessage()), (in, cause) -> constructor.apply(in.text(), cause));
    }

    /** Describes an exception whose constructor takes only a message. */
    static <E extends Throwable> ExceptionType<E> plain(Class<E> type, Function<String, E> constructor) {
        return caused(type, (message, cause) -> constructor.apply(message));
    }

    /** Describes an exception with any other constructor. */
    static <E extends Throwable> ExceptionType<E> made(
            Class<E> type,
            int count,
            Function<E, List<@Nullable Object>> parts,
            BiFunction<Parts, @Nullable Throwable, E> constructor) {
        return new ExceptionType<>(type, type.getName(), new PartsCodec<>(count, parts, constructor));
    }

    /** Lists arguments, each an integer or a nullable string. */
    static List<@Nullable Object> parts(@Nullable Object... all) {
        return Arrays.asList(all);
    }

    @Override
    public void write(Packer out, E exception) {
        out.packArrayHeader(count);
        for (var each : parts.apply(exception)) {
            if (each instanceof Integer number) {
                out.packInt(number);
            } else {
                out.packNullable((String) each, Codecs.STRING);
            }
        }
    }

    @Override
    public E read(Unpacker in, @Nullable Throwable cause) {
        if (in.unpackArrayHeader() != count) {
            throw in.failure("expected an exception with " + count + " arguments");
        }
        return constructor.apply(new Parts(in), cause);
    }
}
