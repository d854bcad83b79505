package dev.casty.runtime.storage.file;

import dev.casty.journal.Entry.Kind;
import dev.casty.journal.JournalException;
import dev.casty.runtime.storage.file.segment.RecordFormat;
import dev.casty.runtime.storage.file.segment.Segment;
import dev.casty.runtime.storage.file.segment.SyncMark;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * A Jazzer target (profile {@code fuzz}) that opens, reads, writes and reopens a journal. The first input byte selects
 * whether the rest is a raw file or the bodies of valid records, because no fuzzer can guess a CRC.
 */
public final class JournalFuzz {
    private static final int SEGMENT = 4096;

    private JournalFuzz() {}

    public static void fuzzerTestOneInput(byte[] input) throws IOException {
        if (input.length == 0) {
            return;
        }
        var rest = Arrays.copyOfRange(input, 1, input.length);
        var files = new HashMap<String, byte[]>();
        switch (input[0] & 7) {
            case 0 -> files.put(Segment.name(1), rest);
            case 1 -> files.put(SyncMark.NAME, rest);
            case 2 -> files.put(Segment.name(1), segment(1, rest, false));
            case 3 -> files.put(Segment.name(1), segment(1, rest, true));
            case 4 -> {
                int middle = rest.length / 2;
                files.put(Segment.name(1), segment(1, Arrays.copyOf(rest, middle), true));
                files.put(Segment.name(2), segment(2, Arrays.copyOfRange(rest, middle, rest.length), true));
            }
            case 5 -> {
                files.put(Segment.name(1), segment(1, rest, true));
                files.put(SyncMark.NAME, mark(rest));
            }
            case 6 -> {
                files.put(Segment.name(1), segment(1, new byte[] {3, 16, 0, 0}, true));
                files.put(SpareSegment.NAME, rest);
            }
            default -> files.put(Segment.name(rest.length == 0 ? 1 : rest[0]), segment(1, rest, true));
        }
        open(files);
    }

    /** Returns a segment with a valid header. */
    private static byte[] segment(long number, byte[] rest, boolean asRecords) {
        var bytes = ByteBuffer.allocate(SEGMENT);
        bytes.put(Segment.header(number, Segment.FIRST_FORMAT));
        if (asRecords) {
            putRecords(bytes, number, rest);
        } else {
            bytes.put(rest, 0, Math.min(rest.length, bytes.remaining()));
        }
        return bytes.array();
    }

    /** The input alternates lengths and bodies. A body with an odd length starts a new batch. */
    private static void putRecords(ByteBuffer bytes, long number, byte[] rest) {
        int before = Segment.firstCrc(number);
        int batch = bytes.position();
        for (int at = 0; at < rest.length; ) {
            int length = Math.min(rest[at] & 0x7f, rest.length - at - 1);
            if (length == 0 || bytes.remaining() < RecordFormat.HEADER_BYTES + length) {
                return;
            }
            int start = bytes.position();
            batch = rest[at] % 2 == 0 ? batch : start;
            bytes.position(start + RecordFormat.HEADER_BYTES);
            bytes.put(rest, at + 1, length);
            before = RecordFormat.putHeader(bytes, start, number, start, before, batch);
            at += 1 + length;
        }
    }

    private static byte[] mark(byte[] rest) {
        var mark = ByteBuffer.allocate(2 * Long.BYTES);
        mark.putLong(1).putInt(rest.length < 2 ? 0 : rest[0] << 8 | rest[1] & 0xff);
        var crc = new java.util.zip.CRC32C();
        crc.update(mark.array(), 0, mark.position());
        return mark.putInt((int) crc.getValue()).array();
    }

    private static void open(Map<String, byte[]> files) throws IOException {
        var storage = CrashingStorage.of(files);
        var outcome = new Outcome();
        String key = "/fuzz";
        try (var log = new StepwiseLog(storage, SEGMENT)) {
            log.keys().forEach(log::read);
            log.append(key, log.read(key).sequence() + 1, Kind.SNAPSHOT, new byte[] {1}, outcome);
            log.flush();
            log.idle();
        } catch (JournalException refused) {
            return; // a JournalException is the promised way to fail
        }
        try (var log = new StepwiseLog(storage.afterKill(), SEGMENT)) {
            if (outcome.safe && log.read(key).entries().size() != 1) {
                throw new AssertionError("acknowledged and lost");
            }
        }
    }
}
