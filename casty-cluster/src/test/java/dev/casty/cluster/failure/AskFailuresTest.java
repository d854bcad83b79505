package dev.casty.cluster.failure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorFailedException;
import dev.casty.ActorStoppedException;
import dev.casty.AskException;
import dev.casty.cluster.RemoteFailure;
import dev.casty.cluster.wire.FailureCodec;
import dev.casty.codec.Codecs;
import dev.casty.codec.Packer;
import dev.casty.codec.Surroundings;
import dev.casty.codec.Unpacker;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.runtime.actor.failure.ConstructorArgsCodec;
import dev.casty.runtime.actor.failure.ExceptionTypes;
import dev.casty.runtime.actor.telemetry.Descriptions;
import dev.casty.runtime.durable.spec.TypeIndex;
import dev.casty.spi.ExceptionType;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.text.ParseException;
import java.time.format.DateTimeParseException;
import java.util.EmptyStackException;
import java.util.List;
import java.util.MissingResourceException;
import java.util.SplittableRandom;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AskFailuresTest {
    private static final int RANDOM_INPUTS = Depth.scaled(20_000);

    private static final AskFailures FAILURES = new AskFailures(TypeIndex.load(), Surroundings.NONE);

    /** Exceptions whose constructors take more than a message. */
    private static final List<Throwable> OF_SEVERAL_PARTS = List.of(
            new EmptyStackException(),
            new InvalidPathException("a\0b", "NUL", 1),
            new MissingResourceException("no such text", "Texts", "greeting"),
            new NoSuchFileException("from", "to", "gone"),
            new ParseException("no number", 3),
            new PatternSyntaxException("unclosed group", "(", 1),
            new UncheckedIOException("while saving", new IOException("disk")),
            new URISyntaxException("a b", "a space", 1));

    /** Has no codec, because no actor throws it. */
    private static final class UnknownException extends RuntimeException {
        private static final long serialVersionUID = 1;

        UnknownException(String message, Throwable cause) {
            super(message, cause);
        }
    }

    private static Throwable seenHere(Throwable thrown) {
        return cause(FAILURES.toPortable(new ActorFailedException("/cart failed", thrown)));
    }

    private static Throwable seenElsewhere(Throwable thrown) {
        return cause(travelled(new ActorFailedException("/cart failed", thrown)));
    }

    private static Throwable cause(AskException failure) {
        assertThat(failure).hasMessage("/cart failed").cause().isNotNull();
        return failure.getCause();
    }

    private static AskException travelled(AskException failure) {
        var bytes = Unpooled.buffer();
        FAILURES.write(bytes, FAILURES.toPortable(failure));
        return FAILURES.read(bytes).toException();
    }

    private static void assertSame(Throwable one, Throwable other) {
        assertThat(one).hasSameClassAs(other).hasMessage(other.getMessage());
        if (other.getCause() == null) {
            assertThat(one.getCause()).isNull();
        } else {
            assertSame(one.getCause(), other.getCause());
        }
    }

    private static Throwable withMessage(ExceptionType<?> type, String message) {
        var bytes = Unpooled.buffer();
        var out = new Packer(bytes);
        out.packArrayHeader(1);
        out.packNullable(message, Codecs.STRING);
        return type.codec().read(new Unpacker(bytes), null);
    }

    private static boolean hasMessageAlone(ExceptionType<?> type) {
        return type.codec() instanceof ConstructorArgsCodec<?> codec
                && codec.count() == 1
                && type.type() != UncheckedIOException.class;
    }

    @Test
    void jdkExceptionsKeepTheirClassOnEveryNode() {
        var all = ExceptionTypes.STANDARD
                .with(ClusterExceptions.all())
                .all()
                .filter(AskFailuresTest::hasMessageAlone)
                .map(each -> withMessage(each, "declined"));
        assertThat(Stream.concat(all, OF_SEVERAL_PARTS.stream()))
                .hasSizeGreaterThan(50)
                .allSatisfy(thrown -> {
                    assertThat(seenHere(thrown)).isSameAs(thrown);
                    assertSame(seenElsewhere(thrown), thrown);
                });
    }

    @Test
    void fieldsAreSerializedToo() {
        var thrown = new DateTimeParseException("no such month", "2024-13-01", 5);
        assertThat(seenElsewhere(thrown)).isInstanceOfSatisfying(DateTimeParseException.class, read -> {
            assertThat(read.getParsedString()).isEqualTo("2024-13-01");
            assertThat(read.getErrorIndex()).isEqualTo(5);
        });
        assertThat(seenElsewhere(new IllegalStateException((String) null))).hasMessage(null);
    }

    @Test
    void anUnserializableExceptionBecomesARemoteFailureOnEveryNode() {
        var thrown = new UnknownException("odd", new IOException("disk"));
        assertThat(Stream.of(seenHere(thrown), seenElsewhere(thrown)))
                .allSatisfy(seen -> assertThat(seen)
                        .isInstanceOfSatisfying(
                                RemoteFailure.class,
                                named -> assertThat(named.className()).isEqualTo(UnknownException.class.getName()))
                        .hasMessage(thrown.toString())
                        .hasNoCause());
        assertThat(seenHere(thrown).getStackTrace()).isEqualTo(thrown.getStackTrace());
    }

    @Test
    void theSenderOfADeliveryLearnsTheRootCauseOfAnUnserializableException() {
        for (var text : List.of("odd", "a long statement ".repeat(500))) {
            var thrown = new UnknownException(text, new IOException("disk"));
            var failure = FAILURES.toPortableWithRootCause(new ActorFailedException("/cart failed: " + thrown, thrown));

            assertThat(Descriptions.withRootCause(travelled(failure)))
                    .contains("/cart failed")
                    .endsWith("; caused by java.io.IOException: disk");
        }
    }

    @Test
    void aChainOfCausesIsTheSameOnEachNode() {
        var thrown = new IllegalStateException("first", new IOException("second", new UnknownException("third", null)));
        var here = seenHere(thrown);
        assertThat(here).isExactlyInstanceOf(IllegalStateException.class).hasRootCauseInstanceOf(RemoteFailure.class);
        assertThat(here.getStackTrace()).isEqualTo(thrown.getStackTrace());
        assertSame(seenElsewhere(thrown), here);

        var deep = new RuntimeException("0");
        for (int i = 1; i < 100; i++) {
            deep = new RuntimeException(String.valueOf(i), deep);
        }
        assertSame(seenElsewhere(deep), seenHere(deep));
    }

    @Test
    void aDeserializedFailureCanBeSentAgain() {
        for (var thrown : List.of(new IllegalStateException("declined"), new UnknownException("odd", null))) {
            var once = travelled(new ActorStoppedException("stopped", thrown));
            assertThat(once).isExactlyInstanceOf(ActorStoppedException.class);
            assertSame(travelled(once), once);
            assertSame(seenElsewhere(once), once);
        }
    }

    @Test
    void theSummaryAloneDescribesTheCause() {
        var bytes = Unpooled.buffer();
        var failure = new ActorFailedException("/cart failed", new IllegalStateException("declined"));
        FAILURES.write(bytes, failure);
        assertThat(FailureCodec.read(bytes).toException()).cause().isInstanceOf(RemoteFailure.class);

        var summary = Unpooled.buffer();
        FailureCodec.write(summary, failure);
        assertThat(FAILURES.read(summary).toException())
                .cause()
                .isInstanceOf(RemoteFailure.class)
                .hasMessageContaining("declined");
    }

    @Test
    void aCorruptOrUnknownCauseBecomesARemoteFailure() {
        var whole = Unpooled.buffer();
        FAILURES.write(whole, new ActorFailedException("/cart failed", OF_SEVERAL_PARTS.get(3)));
        var plain = Unpooled.buffer();
        FailureCodec.write(plain, new ActorFailedException("/cart failed", OF_SEVERAL_PARTS.get(3)));
        Seeds.forEach(RANDOM_INPUTS, seed -> {
            var random = new SplittableRandom(seed);
            var bytes = whole.copy();
            int at = random.nextInt(plain.readableBytes(), bytes.readableBytes());
            bytes.setByte(at, random.nextInt(256));
            assertThat(FAILURES.read(bytes).toException())
                    .isExactlyInstanceOf(ActorFailedException.class)
                    .hasMessage("/cart failed")
                    .cause()
                    .isNotNull();
        });
    }
}
