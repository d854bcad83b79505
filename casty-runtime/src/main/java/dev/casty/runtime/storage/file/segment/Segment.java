package dev.casty.runtime.storage.file.segment;

import dev.casty.journal.FileJournal;
import dev.casty.journal.JournalException;
import dev.casty.runtime.storage.file.disk.FilesChangedException;
import dev.casty.runtime.storage.file.disk.Storage;
import dev.casty.runtime.storage.file.disk.StorageFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** One file of a file journal. Its size is fixed, because a sync is cheaper if the write doesn't change the size. */
public final class Segment implements Closeable {
    public static final int HEADER_BYTES = 24;
    private static final long MAGIC = 0x4341_5354_594a_0000L; // "CASTYJ", followed by two bytes for the version
    /** The format of new segments. */
    public static final int FORMAT = 2;
    /** Has the same records as {@link #FORMAT}, so a segment in this format is read and continued like any other. */
    public static final int FIRST_FORMAT = 1;

    private static final int VERSION_MASK = 0xffff;
    private static final String SUFFIX = ".segment";
    /** Numbers are padded so that file names sort in numeric order. */
    private static final int DIGITS = 19;

    private static final int MAX_BYTES = FileJournal.MAX_SEGMENT_BYTES;

    private final Storage storage;
    private final long number;
    private final String name;
    private final StorageFile file;
    private final int size;

    public Segment(Storage storage, long number, StorageFile file, int size) {
        this.storage = storage;
        this.number = number;
        name = name(number);
        this.file = file;
        this.size = size;
    }

    /** Returns whether this is a canonical segment name. It must be, because segments are opened by number. */
    public static boolean isSegment(String name) {
        long number = number(name);
        return number > 0 && name.equals(name(number));
    }

    public static String name(long number) {
        var digits = Long.toString(number);
        return "0".repeat(DIGITS - digits.length()) + digits + SUFFIX;
    }

    /** Returns the number in a file name, or -1 if there is none. */
    public static long number(String name) {
        if (!name.endsWith(SUFFIX)) {
            return -1;
        }
        var digits = name.substring(0, name.length() - SUFFIX.length());
        try {
            return Long.parseLong(digits);
        } catch (NumberFormatException _) {
            return -1;
        }
    }

    /** Opens an existing segment. */
    public static Segment open(Storage storage, long number) throws IOException {
        var file = storage.open(name(number));
        try {
            long size = file.size();
            if (size < HEADER_BYTES || size > MAX_BYTES) {
                throw new JournalException(storage.describe(name(number)) + " is damaged at offset 0: " + size
                        + " bytes is not a valid segment size. Restore it from a backup");
            }
            return new Segment(storage, number, file, (int) size);
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /** Returns the header of a segment. */
    public static ByteBuffer header(long number, int format) {
        var header = ByteBuffer.allocate(HEADER_BYTES);
        header.putLong(MAGIC | format).putLong(number).putInt(headerCrc(format, number));
        return header.clear();
    }

    private static int headerCrc(int version, long number) {
        var crc = new CRC32C();
        crc.update(ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(MAGIC | version)
                .putLong(number)
                .flip());
        return (int) crc.getValue();
    }

    static void checkHeader(String name, long number, ByteBuffer bytes) {
        int at = differsAt(number, bytes);
        if (hasUnknownVersion(number, bytes)) {
            throw new JournalException(name + " was written by another version of Casty, in format " + version(bytes)
                    + "; this version reads formats " + FIRST_FORMAT + " and " + FORMAT
                    + ". Nothing was changed. Use the version that wrote it");
        } else if (at >= 0) {
            throw new JournalException(
                    name + " is damaged at offset " + at + ": it does not start with the header of segment " + number
                            + " of a Casty journal. Restore it from a backup");
        }
    }

    /** Returns the first offset at which the bytes differ from a valid header, or -1 if they don't. */
    public static int differsAt(long number, ByteBuffer bytes) {
        var expected = header(number, isKnown(version(bytes)) ? version(bytes) : FIRST_FORMAT);
        return bytes.slice(0, HEADER_BYTES).mismatch(expected);
    }

    /** Returns whether the header is intact but has an unknown format version. */
    public static boolean hasUnknownVersion(long number, ByteBuffer bytes) {
        int version = version(bytes);
        return !isKnown(version)
                && bytes.getLong(0) == (MAGIC | version)
                && bytes.getLong(Long.BYTES) == number
                && bytes.getInt(2 * Long.BYTES) == headerCrc(version, number);
    }

    private static boolean isKnown(int version) {
        return version == FIRST_FORMAT || version == FORMAT;
    }

    private static int version(ByteBuffer bytes) {
        return (int) bytes.getLong(0) & VERSION_MASK;
    }

    /** Returns the CRC that starts a segment's chain of records. It is the same in all formats. */
    public static int firstCrc(long number) {
        return headerCrc(FIRST_FORMAT, number);
    }

    public long number() {
        return number;
    }

    public int size() {
        return size;
    }

    public String describe() {
        return storage.describe(name(number));
    }

    /** Reads the whole segment into {@code reused}, or into a new buffer if that is too small. */
    public ByteBuffer readAll(ByteBuffer reused) {
        var bytes = reused.capacity() < size
                ? ByteBuffer.allocateDirect(size)
                : reused.clear().limit(size);
        readFully(bytes, 0);
        return bytes.flip();
    }

    /** Fills a buffer whose position is 0 with the bytes at this offset. */
    public void readFully(ByteBuffer bytes, int offset) {
        read(bytes, offset);
        if (bytes.hasRemaining()) {
            throw new JournalException(describe() + " is damaged at offset " + (offset + bytes.position())
                    + ": the file ends there. Restore it from a backup");
        }
    }

    /** Reads and verifies a record that was found by recovery or written since, and returns its body. */
    public ByteBuffer readBody(int offset, int length) {
        var record = ByteBuffer.allocate(length);
        read(record, offset);
        return body(record.flip(), offset, length);
    }

    /** Reads and verifies a record of one of these segments, and returns its body. */
    public static ByteBuffer readBody(Iterable<Segment> segments, RecordPosition position) {
        for (var segment : segments) {
            if (segment.number == position.segment()) {
                return segment.readBody(position.offset(), position.length());
            }
        }
        throw new AssertionError(position);
    }

    /** Verifies a record that has already been read, and returns its body. */
    ByteBuffer body(ByteBuffer record, int offset, int length) {
        if (record.remaining() < length
                || record.getInt(0) != length - RecordFormat.HEADER_BYTES
                || RecordFormat.crc(number, offset, record) != record.getInt(4)) {
            throw new JournalException(describe() + " is damaged at offset " + offset
                    + ": the record there is no longer valid. Restore the file from a backup");
        }
        return record.slice(RecordFormat.HEADER_BYTES, length - RecordFormat.HEADER_BYTES);
    }

    /** Reads until the buffer is full or the file ends. */
    void read(ByteBuffer bytes, int offset) {
        int start = bytes.position();
        try {
            file.read(bytes, offset);
        } catch (IOException e) {
            int failed = offset + bytes.position() - start;
            throw new JournalException(
                    describe() + " can't be read at offset " + failed + ": " + e.getMessage()
                            + ". Repair the disk, or restore the journal from a backup onto another disk",
                    e);
        }
    }

    public void write(ByteBuffer bytes, int offset) throws IOException {
        file.write(bytes, offset);
    }

    /** Checks that the directory still has this segment's file. */
    public void verifyPresent() throws FilesChangedException {
        file.verifyPresent(name);
    }

    public void force() throws IOException {
        file.force();
    }

    /** Zeroes a torn tail, so that no part of it can later be mistaken for a record. */
    public void zeroFrom(int from) throws IOException {
        file.write(ByteBuffer.allocateDirect(size - from), from);
        file.force();
    }

    public void delete() throws IOException {
        file.close();
        storage.delete(name(number));
        storage.force();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
