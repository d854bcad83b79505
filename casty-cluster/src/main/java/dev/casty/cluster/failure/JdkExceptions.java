package dev.casty.cluster.failure;

import static dev.casty.cluster.failure.PartsCodec.caused;
import static dev.casty.cluster.failure.PartsCodec.made;
import static dev.casty.cluster.failure.PartsCodec.parts;
import static dev.casty.cluster.failure.PartsCodec.plain;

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
        return Stream.of(language(), utilities(), input(), files(), texts()).flatMap(List::stream);
    }

    private static List<ExceptionType<?>> language() {
        return List.of(
                caused(Throwable.class, Throwable::new),
                caused(Exception.class, Exception::new),
                caused(RuntimeException.class, RuntimeException::new),
                caused(IllegalArgumentException.class, IllegalArgumentException::new),
                caused(IllegalStateException.class, IllegalStateException::new),
                caused(UnsupportedOperationException.class, UnsupportedOperationException::new),
                caused(SecurityException.class, SecurityException::new),
                caused(ReflectiveOperationException.class, ReflectiveOperationException::new),
                caused(ClassNotFoundException.class, ClassNotFoundException::new),
                plain(ArithmeticException.class, ArithmeticException::new),
                plain(ArrayIndexOutOfBoundsException.class, ArrayIndexOutOfBoundsException::new),
                plain(ArrayStoreException.class, ArrayStoreException::new),
                plain(ClassCastException.class, ClassCastException::new),
                plain(CloneNotSupportedException.class, CloneNotSupportedException::new),
                plain(IllegalMonitorStateException.class, IllegalMonitorStateException::new),
                plain(IndexOutOfBoundsException.class, IndexOutOfBoundsException::new),
                plain(InterruptedException.class, InterruptedException::new),
                plain(NegativeArraySizeException.class, NegativeArraySizeException::new),
                plain(NullPointerException.class, NullPointerException::new),
                plain(NumberFormatException.class, NumberFormatException::new),
                plain(StringIndexOutOfBoundsException.class, StringIndexOutOfBoundsException::new),
                caused(Error.class, Error::new),
                caused(AssertionError.class, AssertionError::new),
                caused(
                        ExceptionInInitializerError.class,
                        (message, cause) -> cause == null
                                ? new ExceptionInInitializerError(message)
                                : new ExceptionInInitializerError(cause)),
                plain(NoClassDefFoundError.class, NoClassDefFoundError::new),
                plain(OutOfMemoryError.class, OutOfMemoryError::new),
                plain(StackOverflowError.class, StackOverflowError::new));
    }

    private static List<ExceptionType<?>> utilities() {
        return List.of(
                caused(ConcurrentModificationException.class, ConcurrentModificationException::new),
                caused(NoSuchElementException.class, NoSuchElementException::new),
                plain(InputMismatchException.class, InputMismatchException::new),
                made(EmptyStackException.class, 0, each -> parts(), (in, cause) -> new EmptyStackException()),
                made(
                        MissingResourceException.class,
                        3,
                        each -> parts(each.getMessage(), each.getClassName(), each.getKey()),
                        (in, cause) -> new MissingResourceException(in.text(), in.text(), in.text())),
                plain(CancellationException.class, CancellationException::new),
                caused(CompletionException.class, CompletionException::new),
                caused(ExecutionException.class, ExecutionException::new),
                caused(RejectedExecutionException.class, RejectedExecutionException::new),
                plain(TimeoutException.class, TimeoutException::new));
    }

    private static List<ExceptionType<?>> input() {
        return List.of(
                caused(IOException.class, IOException::new),
                caused(
                        UncheckedIOException.class,
                        (message, cause) -> new UncheckedIOException(message, requireIo(cause))),
                plain(EOFException.class, EOFException::new),
                plain(FileNotFoundException.class, FileNotFoundException::new),
                plain(InterruptedIOException.class, InterruptedIOException::new),
                made(ClosedChannelException.class, 0, each -> parts(), (in, cause) -> new ClosedChannelException()),
                plain(BindException.class, BindException::new),
                plain(ConnectException.class, ConnectException::new),
                plain(NoRouteToHostException.class, NoRouteToHostException::new),
                plain(ProtocolException.class, ProtocolException::new),
                plain(SocketException.class, SocketException::new),
                plain(SocketTimeoutException.class, SocketTimeoutException::new),
                plain(UnknownHostException.class, UnknownHostException::new),
                caused(GeneralSecurityException.class, GeneralSecurityException::new));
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
                made(
                        InvalidPathException.class,
                        3,
                        each -> parts(each.getInput(), each.getReason(), each.getIndex()),
                        (in, cause) -> new InvalidPathException(in.text(), in.text(), in.number())));
    }

    /** The constructor of a {@link FileSystemException}. */
    private interface AboutFiles<E> {
        E make(@Nullable String file, @Nullable String other, @Nullable String reason);
    }

    private static <E extends FileSystemException> ExceptionType<E> file(Class<E> type, AboutFiles<E> constructor) {
        return made(
                type,
                3,
                each -> parts(each.getFile(), each.getOtherFile(), each.getReason()),
                (in, cause) -> constructor.make(in.text(), in.text(), in.text()));
    }

    private static List<ExceptionType<?>> texts() {
        return List.of(
                caused(DateTimeException.class, DateTimeException::new),
                caused(UnsupportedTemporalTypeException.class, UnsupportedTemporalTypeException::new),
                made(
                        DateTimeParseException.class,
                        3,
                        each -> parts(each.getMessage(), each.getParsedString(), each.getErrorIndex()),
                        (in, cause) ->
                                new DateTimeParseException(in.text(), String.valueOf(in.text()), in.number(), cause)),
                made(
                        ParseException.class,
                        2,
                        each -> parts(each.getMessage(), each.getErrorOffset()),
                        (in, cause) -> new ParseException(in.text(), in.number())),
                plain(MalformedURLException.class, MalformedURLException::new),
                made(
                        URISyntaxException.class,
                        3,
                        each -> parts(each.getInput(), each.getReason(), each.getIndex()),
                        (in, cause) -> new URISyntaxException(
                                String.valueOf(in.text()), String.valueOf(in.text()), in.number())),
                made(
                        PatternSyntaxException.class,
                        3,
                        each -> parts(each.getDescription(), each.getPattern(), each.getIndex()),
                        (in, cause) -> new PatternSyntaxException(in.text(), in.text(), in.number())));
    }
}
