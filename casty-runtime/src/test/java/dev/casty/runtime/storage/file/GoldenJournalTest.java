package dev.casty.runtime.storage.file;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.journal.Entry.Kind;
import dev.casty.journal.Stored;
import dev.casty.runtime.storage.file.segment.Segment;
import dev.casty.runtime.storage.file.segment.SyncMark;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Checks compatibility with journal files from an earlier build. Each line of a golden file has a file's name, size and
 * bytes without trailing zeros. {@code -Dcasty.rewrite=true} creates a missing golden file, but never changes one.
 */
class GoldenJournalTest {
    private static final Path FILE = Path.of("src/test/resources/golden/journal.txt");

    private static final Path LONG_FILE = Path.of("src/test/resources/golden/journal-long.txt");
    private static final int SEGMENT = 512;

    private static void append(StepwiseLog log, String key, long sequence, Kind kind) {
        var text = kind == Kind.DELETION ? "" : key + " " + sequence + " gr\u00fcn";
        log.append(key, sequence, kind, text.getBytes(StandardCharsets.UTF_8), new Outcome());
    }

    /** Writes every kind of record: full segments, a dropped segment, a deleted key and a close record. */
    private static List<String> written() throws IOException {
        var storage = new CrashingStorage();
        try (var log = new StepwiseLog(storage, SEGMENT)) {
            append(log, "/calm", 1, Kind.CHANGE);
            append(log, "/gone", 1, Kind.CHANGE);
            append(log, "/gone", 2, Kind.DELETION);
            for (int i = 1; i <= 32; i++) {
                append(log, "/busy", i, i % 5 == 0 ? Kind.SNAPSHOT : Kind.CHANGE);
                if (i % 2 == 0) {
                    append(log, "/once-" + i, 1, Kind.CHANGE);
                    log.flush();
                }
            }
            log.idle();
        }
        return lines(storage);
    }

    /** Writes entries that span several records and two segments. */
    private static List<String> writtenLong() throws IOException {
        var storage = new CrashingStorage();
        try (var log = new StepwiseLog(storage, SEGMENT)) {
            append(log, "/short", 1, Kind.CHANGE);
            append(log, "/long".repeat(20), 1, Kind.CHANGE);
            append(log, "/long".repeat(20), 2, Kind.SNAPSHOT);
            append(log, "/long".repeat(20), 3, Kind.CHANGE);
            log.flush();
        }
        return lines(storage);
    }

    private static List<String> lines(CrashingStorage storage) {
        return storage.contents().entrySet().stream()
                .filter(each ->
                        Segment.isSegment(each.getKey()) || each.getKey().equals(SyncMark.NAME))
                .map(each -> line(each.getKey(), each.getValue()))
                .sorted()
                .toList();
    }

    private static String line(String name, byte[] bytes) {
        int end = bytes.length;
        while (end > 0 && bytes[end - 1] == 0) {
            end--;
        }
        return name + "\t" + bytes.length + "\t" + HexFormat.of().formatHex(bytes, 0, end);
    }

    private static List<String> golden(Path file, List<String> written) throws IOException {
        if (Boolean.getBoolean("casty.rewrite") && !Files.exists(file)) {
            Files.write(file, written);
        }
        return Files.readAllLines(file);
    }

    private static Map<String, byte[]> files(List<String> golden) {
        return golden.stream()
                .map(line -> line.split("\t"))
                .collect(toMap(
                        parts -> parts[0],
                        parts -> Arrays.copyOf(HexFormat.of().parseHex(parts[2]), Integer.parseInt(parts[1]))));
    }

    /** The golden segments have format 1, which differs only in its header. */
    private static List<String> inFormat2(List<String> golden) {
        var files = files(golden);
        files.forEach((name, bytes) -> {
            if (Segment.isSegment(name)) {
                Segment.header(Segment.number(name), 2).get(bytes, 0, Segment.HEADER_BYTES);
            }
        });
        return lines(CrashingStorage.of(files));
    }

    private static List<String> texts(Stored stored) {
        return stored.entries().stream()
                .map(each -> each.kind() + " " + new String(each.payload(), StandardCharsets.UTF_8))
                .toList();
    }

    @Test
    void aJournalFromAnEarlierBuildCanBeReadAndAppendedTo() throws IOException {
        try (var log = new StepwiseLog(CrashingStorage.of(files(golden(FILE, written()))), SEGMENT)) {
            assertThat(log.keys()).hasSize(18).contains("/busy", "/calm", "/once-32");
            assertThat(texts(log.read("/calm"))).containsExactly("CHANGE /calm 1 gr\u00fcn");
            assertThat(texts(log.read("/busy")))
                    .containsExactly(
                            "SNAPSHOT /busy 30 gr\u00fcn", "CHANGE /busy 31 gr\u00fcn", "CHANGE /busy 32 gr\u00fcn");
            assertThat(log.read("/gone").sequence()).isEqualTo(2);
            append(log, "/busy", 33, Kind.CHANGE);
            log.flush();
            assertThat(log.read("/busy").sequence()).isEqualTo(33);
        }
    }

    @Test
    void largeEntriesFromAnEarlierBuildAreRead() throws IOException {
        var key = "/long".repeat(20);
        try (var log = new StepwiseLog(CrashingStorage.of(files(golden(LONG_FILE, writtenLong()))), SEGMENT)) {
            assertThat(texts(log.read(key)))
                    .containsExactly("SNAPSHOT " + key + " 2 gr\u00fcn", "CHANGE " + key + " 3 gr\u00fcn");
        }
    }

    @Test
    void theWrittenBytesAreUnchanged() throws IOException {
        var what = "a journal is written in another form than before; a version that is rolled back may not open it";
        assertThat(written()).as(what).isEqualTo(inFormat2(golden(FILE, written())));
        assertThat(writtenLong()).as(what).isEqualTo(inFormat2(golden(LONG_FILE, writtenLong())));
    }
}
