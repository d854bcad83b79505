package dev.casty.runtime.actor.failure;

import static dev.casty.runtime.actor.failure.ConstructorArgsCodec.arguments;
import static dev.casty.runtime.actor.failure.ConstructorArgsCodec.custom;
import static dev.casty.runtime.actor.failure.ConstructorArgsCodec.messageOnly;
import static dev.casty.runtime.actor.failure.ConstructorArgsCodec.withCause;

import dev.casty.codec.CodecException;
import dev.casty.spi.ExceptionType;
import java.io.EOFException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.MalformedURLException;
import java.net.NoRouteToHostException;
import java.net.ProtocolException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.security.GeneralSecurityException;
import java.text.ParseException;
import java.time.DateTimeException;
import java.time.format.DateTimeParseException;
import java.time.temporal.UnsupportedTemporalTypeException;
import java.util.ConcurrentModificationException;
import java.util.EmptyStackException;
import java.util.InputMismatchException;
import java.util.List;
import java.util.MissingResourceException;
import java.util.NoSuchElementException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The codecs for common JDK exceptions. They are written out explicitly, because the constructor arguments of a JDK
 * class can't be derived automatically.
 */
final class JdkExceptions {
    private JdkExceptions() {}

    static Stream<ExceptionType<?>> all() {
        return Stream.of(language(), utilities(), io(), files(), parsing()).flatMap(List::stream);
    }

    private static List<ExceptionType<?>> language() {
        return List.of(
                withCause(Throwable.class, Throwable::new),
                withCause(Exception.class, Exception::new),
                withCause(RuntimeException.class, RuntimeException::new),
                withCause(IllegalArgumentException.class, IllegalArgumentException::new),
                withCause(IllegalStateException.class, IllegalStateException::new),
                withCause(UnsupportedOperationException.class, UnsupportedOperationException::new),
                withCause(SecurityException.class, SecurityException::new),
                withCause(ReflectiveOperationException.class, ReflectiveOperationException::new),
                withCause(ClassNotFoundException.class, ClassNotFoundException::new),
                messageOnly(ArithmeticException.class, ArithmeticException::new),
                messageOnly(ArrayIndexOutOfBoundsException.class, ArrayIndexOutOfBoundsException::new),
                messageOnly(ArrayStoreException.class, ArrayStoreException::new),
                messageOnly(ClassCastException.class, ClassCastException::new),
                messageOnly(CloneNotSupportedException.class, CloneNotSupportedException::new),
                messageOnly(IllegalMonitorStateException.class, IllegalMonitorStateException::new),
                messageOnly(IndexOutOfBoundsException.class, IndexOutOfBoundsException::new),
                messageOnly(InterruptedException.class, InterruptedException::new),
                messageOnly(NegativeArraySizeException.class, NegativeArraySizeException::new),
                messageOnly(NullPointerException.class, NullPointerException::new),
                messageOnly(NumberFormatException.class, NumberFormatException::new),
                messageOnly(StringIndexOutOfBoundsException.class, StringIndexOutOfBoundsException::new),
                withCause(Error.class, Error::new),
                withCause(AssertionError.class, AssertionError::new),
                withCause(
                        ExceptionInInitializerError.class,
                        (message, cause) -> cause == null
                                ? new ExceptionInInitializerError(message)
                                : new ExceptionInInitializerError(cause)),
                messageOnly(NoClassDefFoundError.class, NoClassDefFoundError::new),
                messageOnly(OutOfMemoryError.class, OutOfMemoryError::new),
                messageOnly(StackOverflowError.class, StackOverflowError::new));
    }

    private static List<ExceptionType<?>> utilities() {
        return List.of(
                withCause(ConcurrentModificationException.class, ConcurrentModificationException::new),
                withCause(NoSuchElementException.class, NoSuchElementException::new),
                messageOnly(InputMismatchException.class, InputMismatchException::new),
                custom(EmptyStackException.class, 0, _ -> arguments(), (in, cause) -> new EmptyStackException()),
                custom(
                        MissingResourceException.class,
                        3,
                        each -> arguments(each.getMessage(), each.getClassName(), each.getKey()),
                        (in, cause) -> new MissingResourceException(in.text(), in.text(), in.text())),
                messageOnly(CancellationException.class, CancellationException::new),
                withCause(CompletionException.class, CompletionException::new),
                withCause(ExecutionException.class, ExecutionException::new),
                withCause(RejectedExecutionException.class, RejectedExecutionException::new),
                messageOnly(TimeoutException.class, TimeoutException::new));
    }

    private static List<ExceptionType<?>> io() {
        return List.of(
                withCause(IOException.class, IOException::new),
                withCause(
                        UncheckedIOException.class,
                        (message, cause) -> new UncheckedIOException(message, requireIo(cause))),
                messageOnly(EOFException.class, EOFException::new),
                messageOnly(FileNotFoundException.class, FileNotFoundException::new),
                messageOnly(InterruptedIOException.class, InterruptedIOException::new),
                custom(ClosedChannelException.class, 0, _ -> arguments(), (in, cause) -> new ClosedChannelException()),
                messageOnly(BindException.class, BindException::new),
                messageOnly(ConnectException.class, ConnectException::new),
                messageOnly(NoRouteToHostException.class, NoRouteToHostException::new),
                messageOnly(ProtocolException.class, ProtocolException::new),
                messageOnly(SocketException.class, SocketException::new),
                messageOnly(SocketTimeoutException.class, SocketTimeoutException::new),
                messageOnly(UnknownHostException.class, UnknownHostException::new),
                withCause(GeneralSecurityException.class, GeneralSecurityException::new));
    }

    private static IOException requireIo(@Nullable Throwable cause) {
        if (cause instanceof IOException io) {
            return io;
        }
        throw new CodecException("expected an IOException as the cause of an UncheckedIOException");
    }

    private static List<ExceptionType<?>> files() {
        return List.of(
                file(FileSystemException.class, FileSystemException::new),
                file(AccessDeniedException.class, AccessDeniedException::new),
                file(FileAlreadyExistsException.class, FileAlreadyExistsException::new),
                file(NoSuchFileException.class, NoSuchFileException::new),
                file(NotDirectoryException.class, (file, other, reason) -> new NotDirectoryException(file)),
                file(DirectoryNotEmptyException.class, (file, other, reason) -> new DirectoryNotEmptyException(file)),
                custom(
                        InvalidPathException.class,
                        3,
                        each -> arguments(each.getInput(), each.getReason(), each.getIndex()),
                        (in, cause) -> new InvalidPathException(in.text(), in.text(), in.number())));
    }

    /** The constructor of a {@link FileSystemException}. */
    private interface FileExceptionConstructor<E> {
        E create(@Nullable String file, @Nullable String other, @Nullable String reason);
    }

    private static <E extends FileSystemException> ExceptionType<E> file(
            Class<E> type, FileExceptionConstructor<E> constructor) {
        return custom(
                type,
                3,
                each -> arguments(each.getFile(), each.getOtherFile(), each.getReason()),
                (in, cause) -> constructor.create(in.text(), in.text(), in.text()));
    }

    private static List<ExceptionType<?>> parsing() {
        return List.of(
                withCause(DateTimeException.class, DateTimeException::new),
                withCause(UnsupportedTemporalTypeException.class, UnsupportedTemporalTypeException::new),
                custom(
                        DateTimeParseException.class,
                        3,
                        each -> arguments(each.getMessage(), each.getParsedString(), each.getErrorIndex()),
                        (in, cause) ->
                                new DateTimeParseException(in.text(), String.valueOf(in.text()), in.number(), cause)),
                custom(
                        ParseException.class,
                        2,
                        each -> arguments(each.getMessage(), each.getErrorOffset()),
                        (in, cause) -> new ParseException(in.text(), in.number())),
                messageOnly(MalformedURLException.class, MalformedURLException::new),
                custom(
                        URISyntaxException.class,
                        3,
                        each -> arguments(each.getInput(), each.getReason(), each.getIndex()),
                        (in, cause) -> new URISyntaxException(
                                String.valueOf(in.text()), String.valueOf(in.text()), in.number())),
                custom(
                        PatternSyntaxException.class,
                        3,
                        each -> arguments(each.getDescription(), each.getPattern(), each.getIndex()),
                        (in, cause) -> new PatternSyntaxException(in.text(), in.text(), in.number())));
    }
}
