package dev.casty.runtime.storage.backup;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The table of contents of a backup, stored as UTF-8 text. The last line has the SHA-256 of all others.
 *
 * <pre>
 * casty-backup 1
 * id casty-20270104T060000Z-5d8a3c1f
 * kind cluster
 * journal 1 node-1:7100
 * segment 7 16777216 9f86d0...
 * missing node-2:7100
 * checksum 2c26b4...
 * </pre>
 *
 * <p>It contains numbers instead of file names, so that it can't refer to a file outside the backup.
 *
 * @param missingNodes the nodes that were left out
 */
public record BackupManifest(String id, boolean isCluster, List<JournalCopy> journals, List<String> missingNodes) {
    static final String FILE = "manifest";

    /** Enough for the segments of ten terabytes. */
    static final int MAX_BYTES = 64 << 20;

    private static final String HEADER = "casty-backup ";
    private static final String VERSION = "1";
    private static final String CHECKSUM = "checksum ";
    private static final Pattern SHA_256 = Pattern.compile("[0-9a-f]{64}");

    /** The copy of one node's journal. */
    public record JournalCopy(int number, String node, List<SegmentCopy> segments) {
        public JournalCopy {
            require(number > 0, "a journal's number must be positive");
            node = oneLine(node);
            segments = List.copyOf(segments);
        }

        static String folderOf(int number) {
            return "journal-" + number;
        }
    }

    /** The copy of one segment. */
    public record SegmentCopy(long number, int bytes, String sha256) {
        public SegmentCopy {
            require(number > 0 && bytes >= 0, "a segment's number must be positive, and its size not negative");
            require(SHA_256.matcher(sha256).matches(), "a checksum must have 64 hexadecimal digits");
        }
    }

    public BackupManifest {
        id = oneLine(id);
        journals = List.copyOf(journals);
        missingNodes = missingNodes.stream().map(BackupManifest::oneLine).toList();
        require(isCluster ? !journals.isEmpty() : journals.size() == 1, "it has " + journals.size() + " journals");
        require(
                journals.stream().map(JournalCopy::number).distinct().count() == journals.size(),
                "two journals have the same number");
    }

    private static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }

    private static String oneLine(String text) {
        return text.replaceAll("\\p{Cc}", "?");
    }

    /** Returns the total size of the segments. */
    public long bytes() {
        return journals.stream()
                .flatMap(each -> each.segments().stream())
                .mapToLong(SegmentCopy::bytes)
                .sum();
    }

    byte[] toBytes() {
        var lines =
                new ArrayList<>(List.of(HEADER + VERSION, "id " + id, "kind " + (isCluster ? "cluster" : "system")));
        for (var journal : journals) {
            lines.add("journal " + journal.number() + " " + journal.node());
            journal.segments()
                    .forEach(each -> lines.add("segment " + each.number() + " " + each.bytes() + " " + each.sha256()));
        }
        missingNodes.forEach(each -> lines.add("missing " + each));
        return withChecksum(String.join("\n", lines) + "\n");
    }

    static byte[] withChecksum(String body) {
        var checksum = HexFormat.of().formatHex(newDigest().digest(body.getBytes(StandardCharsets.UTF_8)));
        return (body + CHECKSUM + checksum + "\n").getBytes(StandardCharsets.UTF_8);
    }

    static MessageDigest newDigest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK has SHA-256", e);
        }
    }

    /**
     * Reads untrusted bytes, and accepts only exactly what {@link #toBytes} writes.
     *
     * @throws IllegalArgumentException with the reason, otherwise
     */
    static BackupManifest parse(byte[] bytes) {
        var text = new String(bytes, StandardCharsets.UTF_8);
        var body = text.substring(0, text.lastIndexOf("\n" + CHECKSUM) + 1);
        require(Arrays.equals(withChecksum(body), bytes), "it was cut short or changed, because its checksum is wrong");
        var lines = body.lines().collect(Collectors.toCollection(ArrayDeque::new));
        require(take(lines, HEADER).equals(VERSION), "it was written by a later version of Casty; use that version");
        var id = take(lines, "id ");
        boolean isCluster = take(lines, "kind ").equals("cluster");
        var journals = takeAll(lines, "journal ", line -> parseJournal(line, lines));
        var manifest = new BackupManifest(id, isCluster, journals, takeAll(lines, "missing ", line -> line));
        require(Arrays.equals(manifest.toBytes(), bytes), "it has a line that Casty doesn't write");
        return manifest;
    }

    private static JournalCopy parseJournal(String line, Deque<String> following) {
        var fields = fields(line, 2);
        return new JournalCopy(
                Integer.parseInt(fields[0]), fields[1], takeAll(following, "segment ", BackupManifest::parseSegment));
    }

    private static SegmentCopy parseSegment(String line) {
        var fields = fields(line, 3);
        return new SegmentCopy(Long.parseLong(fields[0]), Integer.parseInt(fields[1]), fields[2]);
    }

    private static String[] fields(String line, int count) {
        var fields = line.split(" ", count);
        require(fields.length == count, "a line has too few fields");
        return fields;
    }

    /** Removes the next line, and returns it without its keyword. */
    private static String take(Deque<String> lines, String keyword) {
        require(startsWith(lines, keyword), "it lacks the line '" + keyword + "...'");
        return lines.remove().substring(keyword.length());
    }

    private static <T> List<T> takeAll(Deque<String> lines, String keyword, Function<String, T> parser) {
        var items = new ArrayList<T>();
        while (startsWith(lines, keyword)) {
            items.add(parser.apply(take(lines, keyword)));
        }
        return items;
    }

    private static boolean startsWith(Deque<String> lines, String keyword) {
        return !lines.isEmpty() && lines.element().startsWith(keyword);
    }
}
