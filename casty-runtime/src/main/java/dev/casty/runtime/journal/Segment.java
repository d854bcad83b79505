package dev.casty.runtime.journal;

import dev.casty.journal.FileJournal;
import dev.casty.journal.JournalException;
import dev.casty.runtime.storage.Storage;
import dev.casty.runtime.storage.StorageFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** A file of the journal. Of a fixed size: that no write changes the size makes each of them cheaper to sync. */
final class Segment implements Closeable {
    static final int HEADER_BYTES = 24;
    private static final long SIGN = 0x4341_5354_594a_0000L; // "CASTYJ", and two bytes for the version
    /** What journals have in which no entry has a {@link dev.casty.journal.WakeTime}. */
    static final int FIRST_FORMAT = 1;
    /** The same records, and entries that versions must not read which know no such times. */
    static final int WAKING_FORMAT = 2;

    private static final int VERSIONS = 0xffff;
    private static final String SUFFIX = ".segment";
    /** So that names are in the order of numbers. */
    private static final int DIGITS = 19;

    private static final int MAX_BYTES = FileJournal.MAX_SEGMENT_BYTES;

    private final Storage storage;
    private final long number;
    private final StorageFile file;
    private final int size;
    private int format;

    Segment(Storage storage, long number, StorageFile file, int size, int format) {
        this.storage = storage;
        this.number = number;
        this.file = file;
        this.size = size;
        this.format = format;
    }

    /** Whether a file has the name of a segment: exactly that, for it is opened under the name that its number gives. */
    static boolean isSegment(String name) {
        long number = number(name);
        return number > 0 && name.equals(name(number));
    }

    static String name(long number) {
        var digits = Long.toString(number);
        return "0".repeat(DIGITS - digits.length()) + digits + SUFFIX;
    }

    /** The number in a name; -1 if there is none. */
    static long number(String name) {
        if (!name.endsWith(SUFFIX)) {
            return -1;
        }
        var digits = name.substring(0, name.length() - SUFFIX.length());
        try {
            return Long.parseLong(digits);
        } catch (NumberFormatException e) {
            return -1;
        }
    }

    /** A segment that is there. */
    static Segment open(Storage storage, long number) throws IOException {
        var file = storage.open(name(number));
        try {
            long size = file.size();
            if (size < HEADER_BYTES || size > MAX_BYTES) {
                throw new JournalException(storage.describe(name(number)) + " is damaged at offset 0: it has " + size
                        + " bytes, which no segment has. Restore it from a copy");
            }
            return new Segment(storage, number, file, (int) size, FIRST_FORMAT); // until it is read
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /** With what a segment begins. */
    static ByteBuffer header(long number, int format) {
        var header = ByteBuffer.allocate(HEADER_BYTES);
        header.putLong(SIGN | format).putLong(number).putInt(headerCrc(format, number));
        return header.clear();
    }

    private static int headerCrc(int version, long number) {
        var crc = new CRC32C();
        crc.update(ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(SIGN | version)
                .putLong(number)
                .flip());
        return (int) crc.getValue();
    }

    static void checkHeader(String name, long number, ByteBuffer bytes) {
        int at = differsAt(number, bytes);
        if (isOfAnotherVersion(number, bytes)) {
            throw new JournalException(name + " was written by another version of Casty, in format " + version(bytes)
                    + ", and this one reads the formats " + FIRST_FORMAT + " and " + WAKING_FORMAT
                    + ". Nothing was changed. Go on with the version that has written it");
        } else if (at >= 0) {
            throw new JournalException(name + " is damaged at offset " + at + ": it does not begin as segment " + number
                    + " of a Casty journal does. Restore it from a copy");
        }
    }

    /** The first offset at which these bytes do not begin as a segment does; -1 if they do. */
    static int differsAt(long number, ByteBuffer bytes) {
        var expected = header(number, isKnown(version(bytes)) ? version(bytes) : FIRST_FORMAT);
        for (int at = 0; at < HEADER_BYTES; at++) {
            if (bytes.get(at) != expected.get(at)) {
                return at;
            }
        }
        return -1;
    }

    /** Whether it begins as a segment does, but for the version: no byte of it is damaged. */
    static boolean isOfAnotherVersion(long number, ByteBuffer bytes) {
        int version = version(bytes);
        return !isKnown(version)
                && bytes.getLong(0) == (SIGN | version)
                && bytes.getLong(Long.BYTES) == number
                && bytes.getInt(2 * Long.BYTES) == headerCrc(version, number);
    }

    private static boolean isKnown(int version) {
        return version == FIRST_FORMAT || version == WAKING_FORMAT;
    }

    private static int version(ByteBuffer bytes) {
        return (int) bytes.getLong(0) & VERSIONS;
    }

    /** With what the chain of a segment's records begins, in all formats. */
    static int firstCrc(long number) {
        return headerCrc(FIRST_FORMAT, number);
    }

    long number() {
        return number;
    }

    int size() {
        return size;
    }

    /** The number of its format. */
    int format() {
        return format;
    }

    String describe() {
        return storage.describe(name(number));
    }

    /** All of its bytes: in this buffer, or in a new one if that is too small. */
    ByteBuffer readAll(ByteBuffer reused) {
        var bytes = reused.capacity() < size
                ? ByteBuffer.allocateDirect(size)
                : reused.clear().limit(size);
        read(bytes, 0);
        if (bytes.hasRemaining()) {
            throw new JournalException(describe() + " is damaged at offset " + bytes.position()
                    + ": it ends there. Restore it from a copy");
        }
        format = version(bytes.flip());
        return bytes;
    }

    /** A record that was valid when the journal was opened, or was written since. */
    ByteBuffer readBody(int offset, int length) {
        var record = ByteBuffer.allocate(length);
        read(record, offset);
        return body(record.flip(), offset, length);
    }

    /** The same, of the bytes that were read there. */
    ByteBuffer body(ByteBuffer record, int offset, int length) {
        if (record.remaining() < length
                || record.getInt(0) != length - Records.HEADER_BYTES
                || Records.crc(number, offset, record) != record.getInt(4)) {
            throw new JournalException(describe() + " is damaged at offset " + offset
                    + ": the record there was valid before, and is not any more. Restore the file from a copy");
        }
        return record.slice(Records.HEADER_BYTES, length - Records.HEADER_BYTES);
    }

    /** Fills a buffer, as far as the file goes. */
    void read(ByteBuffer bytes, int offset) {
        int start = bytes.position();
        try {
            file.read(bytes, offset);
        } catch (IOException e) {
            int failed = offset + bytes.position() - start;
            throw new JournalException(
                    describe() + " can't be read at offset " + failed + ": " + e.getMessage()
                            + ". Repair the disk, or restore the journal from a copy on another one",
                    e);
        }
    }

    void write(ByteBuffer bytes, int offset) throws IOException {
        file.write(bytes, offset);
    }

    void force() throws IOException {
        file.force();
    }

    /** Overwrites a torn end, so that nothing of it is ever taken for a record. */
    void blank(int from) throws IOException {
        file.write(ByteBuffer.allocateDirect(size - from), from);
        file.force();
    }

    void delete() throws IOException {
        file.close();
        storage.delete(name(number));
        storage.force();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
