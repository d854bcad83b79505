package dev.casty.runtime.actor.failure;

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
 * @param arguments extracts the arguments from an exception
 * @param constructor recreates the exception
 */
public record ConstructorArgsCodec<E extends Throwable>(
        int count,
        Function<E, List<@Nullable Object>> arguments,
        BiFunction<ArgumentReader, @Nullable Throwable, E> constructor)
        implements ExceptionCodec<E> {
    /** Reads the serialized arguments in order. */
    public record ArgumentReader(Unpacker in) {
        @Nullable
        public String text() {
            return in.unpackNullable(Codecs.STRING);
        }

        int number() {
            return in.unpackInt();
        }
    }

    /** Describes an exception whose constructor takes a message and a cause. */
    @SuppressWarnings("NullAway") // either may be null, regardless of the constructor's annotations
    public static <E extends Throwable> ExceptionType<E> withCause(
            Class<E> type, BiFunction<String, Throwable, E> constructor) {
        return custom(
                type, 1, each -> arguments(each.getMessage()), (in, cause) -> constructor.apply(in.text(), cause));
    }

    /** Describes an exception whose constructor takes only a message. */
    public static <E extends Throwable> ExceptionType<E> messageOnly(Class<E> type, Function<String, E> constructor) {
        return withCause(type, (message, cause) -> constructor.apply(message));
    }

    /** Describes an exception with any other constructor. */
    public static <E extends Throwable> ExceptionType<E> custom(
            Class<E> type,
            int count,
            Function<E, List<@Nullable Object>> arguments,
            BiFunction<ArgumentReader, @Nullable Throwable, E> constructor) {
        return new ExceptionType<>(type, type.getName(), new ConstructorArgsCodec<>(count, arguments, constructor));
    }

    /** Lists arguments, each an integer or a nullable string. */
    public static List<@Nullable Object> arguments(@Nullable Object... all) {
        return Arrays.asList(all);
    }

    @Override
    public void write(Packer out, E exception) {
        out.packArrayHeader(count);
        for (var each : arguments.apply(exception)) {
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
        return constructor.apply(new ArgumentReader(in), cause);
    }
}
