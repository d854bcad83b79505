package dev.casty.runtime.storage.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.runtime.storage.backup.BackupManifest.JournalCopy;
import dev.casty.runtime.storage.backup.BackupManifest.SegmentCopy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Properties of the manifest's reader, on generated manifests and on mutations of them. */
class BackupManifestTest {
    private static final int SEEDS = Depth.of(300, 1_000, 100_000);
    private static final List<String> WORDS = List.of(
            "",
            " ",
            "\n",
            "\r",
            "-1",
            "0",
            "+1",
            "01",
            "2",
            "99999999999999999999",
            "2147483648",
            "../x",
            "é",
            "😀",
            "journal ",
            "segment ",
            "missing ",
            "checksum ",
            "kind ",
            "node-1:7100");

    private static String text(RandomGenerator random) {
        return random.ints(random.nextInt(4), 0, WORDS.size())
                .mapToObj(WORDS::get)
                .collect(Collectors.joining());
    }

    private static BackupManifest manifest(RandomGenerator random) {
        var journals = IntStream.rangeClosed(1, random.nextInt(1, 4))
                .mapToObj(number -> new JournalCopy(
                        number,
                        text(random),
                        Stream.generate(() -> segment(random))
                                .limit(random.nextInt(3))
                                .toList()))
                .toList();
        var missing =
                Stream.generate(() -> text(random)).limit(random.nextInt(3)).toList();
        return new BackupManifest(text(random), journals.size() > 1 || random.nextBoolean(), journals, missing);
    }

    private static SegmentCopy segment(RandomGenerator random) {
        var checksum = new byte[32];
        random.nextBytes(checksum);
        return new SegmentCopy(
                random.nextLong(1, Long.MAX_VALUE),
                random.nextInt(1 << 24),
                HexFormat.of().formatHex(checksum));
    }

    @Test
    void aManifestIsReadAsItWasWritten() {
        Seeds.forEach(SEEDS, seed -> {
            var manifest = manifest(new SplittableRandom(seed));

            assertThat(BackupManifest.parse(manifest.toBytes())).isEqualTo(manifest);
        });
    }

    @Test
    void aChangedOrTruncatedManifestIsRefused() {
        Seeds.forEach(SEEDS, seed -> {
            var random = new SplittableRandom(seed);
            var bytes = manifest(random).toBytes();
            var truncated = Arrays.copyOf(bytes, random.nextInt(bytes.length));
            bytes[random.nextInt(bytes.length)] ^= (byte) random.nextInt(1, 256);

            assertThatThrownBy(() -> BackupManifest.parse(bytes)).isInstanceOf(IllegalArgumentException.class);
            assertThatThrownBy(() -> BackupManifest.parse(truncated)).isInstanceOf(IllegalArgumentException.class);
        });
    }

    /** A correct checksum gets the mutations past the first check. */
    @Test
    void anyTextIsEitherRefusedOrUnderstoodExactly() {
        Seeds.forEach(SEEDS, seed -> {
            var random = new SplittableRandom(seed);
            var original = new String(manifest(random).toBytes(), StandardCharsets.UTF_8);
            var words = new ArrayList<>(List.of(
                    original.substring(0, original.lastIndexOf("\nchecksum ")).split("(?<=[ \n])|(?=[ \n])")));
            for (int left = random.nextInt(1, 4); left > 0; left--) {
                words.set(
                        random.nextInt(words.size()),
                        random.nextBoolean() ? text(random) : words.get(random.nextInt(words.size())));
            }
            var bytes = BackupManifest.withChecksum(String.join("", words) + "\n");

            try {
                var manifest = BackupManifest.parse(bytes);
                assertThat(manifest.toBytes()).isEqualTo(bytes);
                assertThat(manifest.journals()).isNotEmpty().allMatch(each -> each.number() > 0);
            } catch (IllegalArgumentException refusal) {
                assertThat(refusal.getMessage()).isNotBlank();
            }
        });
    }

    @Test
    void aLaterFormatIsRefusedByName() {
        assertThatThrownBy(() -> BackupManifest.parse(BackupManifest.withChecksum("casty-backup 2\n")))
                .hasMessageContaining("a later version of Casty");
    }
}
