package dev.casty.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import com.sun.management.ThreadMXBean;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that any input yields a value or a {@link CodecException}, in bounded time and memory. A failure reports its
 * seed, which {@code -Dcasty.seed} replays.
 */
@Timeout(value = 1, unit = TimeUnit.HOURS)
class HostileBytesTest {
    private static final int INPUTS = Depth.isBeforeRelease() ? 10_000_000 : Depth.scaled(150_000);

    /** The allocation limit per input byte. The fixed allowance below covers the exception and time zone rules. */
    private static final long BYTES_PER_BYTE = 160;

    private static final long BASE_BYTES = 256 << 10;
    private static final long MAX_NANOS = TimeUnit.SECONDS.toNanos(10);

    /**
     * An input is measured again if it exceeds the limit, because a fuzzer may have loaded and instrumented a class.
     */
    private static final int ATTEMPTS = 3;

    private static final List<String> PATTERNS =
            List.of("00", "80", "90", "91", "c0", "a0", "a1 61", "c4 00", "dd 00 0f ff ff", "df 00 07 ff ff", "81");
    private static final List<String> HEADERS = List.of("", "dd 00 0f 00 00", "df 00 07 00 00", "91 dd 00 0e 00 00");

    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    static List<Sample<?>> samples() {
        return Samples.ALL;
    }

    static List<Sample<?>> samplesWithoutArraysOfPrimitives() {
        return samples().stream()
                .filter(sample -> !sample.name().endsWith("_ARRAY"))
                .filter(sample -> !(sample.values().getFirst() instanceof int[][]))
                .toList();
    }

    /** Decodes the bytes, checks the limits, and returns whether they held a value. */
    static boolean read(Sample<?> sample, byte[] bytes, String origin) {
        return read(sample, bytes, origin, BASE_BYTES + BYTES_PER_BYTE * bytes.length);
    }

    private static boolean read(Sample<?> sample, byte[] bytes, String origin, long maxAllocated) {
        return read(sample, bytes, origin, maxAllocated, 1);
    }

    private static boolean read(Sample<?> sample, byte[] bytes, String origin, long maxAllocated, int attempt) {
        long allocated = THREADS.getCurrentThreadAllocatedBytes();
        long start = System.nanoTime();
        int length = -1;
        try {
            var in = Bytes.reader(bytes);
            sample.codec().read(in);
            length = in.offset();
        } catch (CodecException expected) {
            // the other permitted outcome
        } catch (Throwable e) {
            fail(describe(sample, bytes, origin), e);
        }
        long nanos = System.nanoTime() - start;
        allocated = THREADS.getCurrentThreadAllocatedBytes() - allocated;
        if (allocated > maxAllocated || nanos > MAX_NANOS) {
            if (attempt < ATTEMPTS) {
                return read(sample, bytes, origin, maxAllocated, attempt + 1);
            }
            fail(allocated + " bytes and " + nanos + " ns: " + describe(sample, bytes, origin));
        }
        if (length >= 0 && skipped(bytes) != length) {
            fail("skip and read disagree: " + describe(sample, bytes, origin));
        }
        return length >= 0;
    }

    /** Returns the number of bytes that {@code skip} consumes, or -1 if it rejects them. */
    private static int skipped(byte[] bytes) {
        var in = Bytes.reader(bytes);
        try {
            in.skip();
        } catch (CodecException _) {
            return -1;
        }
        return in.offset();
    }

    private static String describe(Sample<?> sample, byte[] bytes, String origin) {
        return sample.name() + ", " + origin + ": " + Bytes.hex(Arrays.copyOf(bytes, Math.min(bytes.length, 1_000)));
    }

    @Test
    void randomAndMutatedBytesYieldAValueOrACodecException() {
        long firstSeed = Seeds.first();
        var written = samples().stream().map(Sample::written).toList();
        int values = 0;
        for (int i = 0; i < INPUTS; i++) {
            long seed = firstSeed + i;
            var random = new Random(seed);
            int index = random.nextInt(written.size());
            var originals = written.get(index);
            var bytes = random.nextInt(4) == 0
                    ? Mutation.random(random)
                    : Mutation.of(originals.get(random.nextInt(originals.size())), random);
            values += read(samples().get(index), bytes, "-Dcasty.seed=" + seed) ? 1 : 0;
        }

        assertThat(values)
                .as("values among %s inputs from seed %s", INPUTS, firstSeed)
                .isBetween(INPUTS / 100, INPUTS - INPUTS / 100);
    }

    @ParameterizedTest
    @MethodSource("samples")
    <T> void everyFirstByteYieldsAValueOrACodecException(Sample<T> sample) {
        int[] lengths = {1, 2, 5, 9, 40};
        int[] fillers = {0x00, 0x90, 0xc0, 0xff};
        for (int i = samples().indexOf(sample) % Depth.stride(); i < 256 * 20; i += Depth.stride()) {
            var bytes = new byte[lengths[i % 5]];
            Arrays.fill(bytes, (byte) fillers[i / 5 % 4]);
            bytes[0] = (byte) (i / 20);
            read(sample, bytes, "first byte");
        }
    }

    @ParameterizedTest
    @MethodSource("samples")
    <T> void aTruncatedValueIsRejected(Sample<T> sample) {
        for (var bytes : sample.written()) {
            int step = Math.max(1, bytes.length / 1_000);
            for (int length = 0; length < bytes.length; length += step * Depth.stride()) {
                var cut = Arrays.copyOf(bytes, length);
                assertThatThrownBy(() -> sample.codec().read(Bytes.reader(cut))).isInstanceOf(CodecException.class);
                assertThat(skipped(cut)).isEqualTo(-1);
            }
            assertThat(skipped(bytes)).isEqualTo(bytes.length);
        }
    }

    /** Repeats a short pattern for 1 MiB, using values that are small when encoded but may be large when decoded. */
    @ParameterizedTest
    @MethodSource("samples")
    <T> void repetitiveInputUsesBoundedMemory(Sample<T> sample) {
        int all = HEADERS.size() * PATTERNS.size();
        for (int i = samples().indexOf(sample) % Depth.stride(); i < all; i += Depth.stride()) {
            readRepeated(sample, HEADERS.get(i % HEADERS.size()), PATTERNS.get(i / HEADERS.size()));
        }
    }

    private static void readRepeated(Sample<?> sample, String header, String pattern) {
        var some = Bytes.bytes(pattern);
        var bytes = new byte[1 << 20];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = some[i % some.length];
        }
        var start = Bytes.bytes(header);
        System.arraycopy(start, 0, bytes, 0, start.length);
        read(sample, bytes, header + " and much of " + pattern);
    }

    /** Primitive arrays are excluded, because they preallocate as much as the remaining bytes could fill. */
    @ParameterizedTest
    @MethodSource("samplesWithoutArraysOfPrimitives")
    <T> void aDeclaredLengthDoesNotPreallocateMemory(Sample<T> sample) {
        for (var announced :
                List.of("dd 00 0f 00 00", "dd 00 0f 00 00".repeat(31), "df 00 07 00 00", "df 00 07 00 00".repeat(31))) {
            var start = Bytes.bytes(announced);
            var bytes = new byte[1 << 20];
            Arrays.fill(bytes, (byte) Format.NEVER_USED);
            System.arraycopy(start, 0, bytes, 0, start.length);
            read(sample, bytes, "announced " + announced, BASE_BYTES);
        }
    }
}
