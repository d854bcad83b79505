package dev.casty.codec;

import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Checks the built-in codecs against golden bytes from an earlier build, with one line per sample, value and bytes.
 * {@code -Dcasty.rewrite=true} adds lines for new samples but never changes an existing line.
 */
class GoldenBytesTest {
    private static final Path FILE = Path.of("src/test/resources/golden/codecs.txt");
    /** Longer values are left out of the file, because they add no coverage. */
    private static final int MAX_BYTES = 64;

    private record Golden(String sample, String value, String hex) {
        static Golden parse(String line) {
            var parts = line.split("\t", -1);
            return new Golden(parts[0], parts[1], parts[2]);
        }

        static <T> Golden of(Sample<T> sample, T value) {
            return new Golden(sample.name(), shown(value), Bytes.hex(Bytes.written(sample.codec(), value)));
        }

        /** Decodes and re-encodes this line's bytes with the current codec. */
        <T> Golden read(Sample<T> as) {
            return of(as, Bytes.reader(hex).unpack(as.codec()));
        }

        String line() {
            return String.join("\t", sample, value, hex);
        }
    }

    @Test
    void bytesOfEarlierBuildsAreReadAsTheSameValuesAndWrittenAsTheSameBytes() throws IOException {
        var samples = Samples.ALL.stream().collect(toMap(Sample::name, each -> each));

        assertThat(golden())
                .as("what is stored or on its way has this form: keep it")
                .allSatisfy(each ->
                        assertThat(each.read(samples.get(each.sample()))).isEqualTo(each));
    }

    @Test
    void everyCodecHasGoldenBytes() throws IOException {
        var golden = golden().stream().map(Golden::sample).collect(toSet());
        var missing = Samples.ALL.stream()
                .filter(each -> !golden.contains(each.name()))
                .flatMap(each -> lines(each).stream())
                .toList();
        if (Boolean.getBoolean("casty.rewrite")) {
            Files.write(FILE, missing, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } else {
            assertThat(missing).as("run with -Dcasty.rewrite=true to add these").isEmpty();
        }
    }

    private static <T> List<String> lines(Sample<T> sample) {
        return sample.values().stream()
                .filter(value -> Bytes.written(sample.codec(), value).length <= MAX_BYTES)
                .map(value -> Golden.of(sample, value).line())
                .toList();
    }

    private static List<Golden> golden() throws IOException {
        return Files.exists(FILE)
                ? Files.readAllLines(FILE).stream().map(Golden::parse).toList()
                : List.of();
    }

    /** Renders the value, including array elements, as a single line of ASCII. */
    private static String shown(Object value) {
        var shown = new StringBuilder();
        Arrays.deepToString(new Object[] {value})
                .chars()
                .forEach(
                        each -> shown.append(each >= ' ' && each < 127 ? "" + (char) each : "\\u%04x".formatted(each)));
        return shown.toString();
    }
}
