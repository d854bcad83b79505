package dev.casty.codec;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.OptionalInt;

/** Counts the components of a record in its class file (JVMS 4.1), which needs no reflection. */
final class RecordFile {
    /** The length of a constant, by its tag. */
    private static final int[] LENGTHS = {0, 0, 0, 4, 4, 8, 8, 2, 2, 4, 4, 4, 4, 0, 0, 3, 2, 4, 4, 2, 2};

    private static final int UTF8 = 1;
    private static final int HEADER_BYTES = 8;
    /** The access flags, the class and its superclass. */
    private static final int CLASS_BYTES = 6;

    private static final int STATIC_OR_SYNTHETIC = 0x1008;

    private RecordFile() {}

    /** Returns empty if the class file is not available, as in a native image, or has an unknown format. */
    static OptionalInt countComponents(Class<?> record) {
        try (var file = record.getResourceAsStream("/" + record.getName().replace('.', '/') + ".class")) {
            return file == null ? OptionalInt.empty() : countFields(new DataInputStream(new BufferedInputStream(file)));
        } catch (IOException e) {
            return OptionalInt.empty();
        }
    }

    private static OptionalInt countFields(DataInputStream in) throws IOException {
        in.skipNBytes(HEADER_BYTES);
        for (int left = in.readUnsignedShort() - 1; left > 0; left--) {
            int tag = in.readUnsignedByte();
            if (tag != UTF8 && (tag >= LENGTHS.length || LENGTHS[tag] == 0)) {
                return OptionalInt.empty();
            }
            in.skipNBytes(tag == UTF8 ? in.readUnsignedShort() : LENGTHS[tag]);
            left -= LENGTHS[tag] == Long.BYTES ? 1 : 0; // a long or a double occupies two slots
        }
        in.skipNBytes(CLASS_BYTES);
        in.skipNBytes((long) Short.BYTES * in.readUnsignedShort()); // the interfaces
        int count = 0;
        for (int fields = in.readUnsignedShort(); fields > 0; fields--) {
            count += (in.readUnsignedShort() & STATIC_OR_SYNTHETIC) == 0 ? 1 : 0;
            in.skipNBytes(2 * Short.BYTES); // its name and type
            for (int attributes = in.readUnsignedShort(); attributes > 0; attributes--) {
                in.skipNBytes(Short.BYTES);
                in.skipNBytes(Integer.toUnsignedLong(in.readInt()));
            }
        }
        return OptionalInt.of(count);
    }
}
