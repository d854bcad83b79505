package dev.casty.codec;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The facts about a record that its class file has (JVMS 4.1). Reading them needs no reflection.
 *
 * @param hasPlainAccessors whether each accessor only returns a field
 */
record RecordFile(int components, boolean hasPlainAccessors) {
    /** The length of a constant, by its tag. */
    private static final int[] LENGTHS = {0, 0, 0, 4, 4, 8, 8, 2, 2, 4, 4, 4, 4, 0, 0, 3, 2, 4, 4, 2, 2};

    private static final int UTF8 = 1;
    private static final int HEADER_BYTES = 8;
    /** The access flags, the class and its superclass. */
    private static final int CLASS_BYTES = 6;

    private static final int STATIC_OR_SYNTHETIC = 0x1008;

    /** The code's length, {@code aload_0} and {@code getfield}, which leaves room only for the field and a return. */
    private static final byte[] GETTER = {0, 0, 0, 5, 0x2a, (byte) 0xb4};

    /** The sizes of the stack and of the local variables precede the code. */
    private static final int CODE_OFFSET = 4;

    private static final ClassValue<Optional<RecordFile>> FILES = new ClassValue<>() {
        @Override
        protected Optional<RecordFile> computeValue(Class<?> record) {
            try (var file = record.getResourceAsStream("/" + record.getName().replace('.', '/') + ".class")) {
                return file == null ? Optional.empty() : read(new DataInputStream(new BufferedInputStream(file)));
            } catch (IOException e) {
                return Optional.empty();
            }
        }
    };

    /** A field or method of the instance. */
    private record Member(String name, boolean isGetter) {}

    /** Returns empty if the class file is not available, as in a native image, or has an unknown format. */
    static Optional<RecordFile> of(Class<?> record) {
        return FILES.get(record);
    }

    private static Optional<RecordFile> read(DataInputStream in) throws IOException {
        in.skipNBytes(HEADER_BYTES);
        var strings = new String[in.readUnsignedShort()];
        int index = 1;
        while (index < strings.length) {
            int tag = in.readUnsignedByte();
            if (tag != UTF8 && (tag >= LENGTHS.length || LENGTHS[tag] == 0)) {
                return Optional.empty();
            }
            strings[index] = tag == UTF8 ? in.readUTF() : "";
            in.skipNBytes(LENGTHS[tag]);
            index += LENGTHS[tag] == Long.BYTES ? 2 : 1; // a long or a double occupies two slots
        }
        in.skipNBytes(CLASS_BYTES);
        in.skipNBytes((long) Short.BYTES * in.readUnsignedShort()); // the interfaces
        var fields = readMembers(in, strings);
        var methods = readMembers(in, strings);
        return Optional.of(new RecordFile(
                fields.size(), fields.stream().allMatch(each -> methods.contains(new Member(each.name, true)))));
    }

    private static List<Member> readMembers(DataInputStream in, String[] strings) throws IOException {
        var members = new ArrayList<Member>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            int flags = in.readUnsignedShort();
            var name = strings[in.readUnsignedShort()];
            boolean takesNothing = strings[in.readUnsignedShort()].startsWith("()");
            boolean returnsField = false;
            for (int attributes = in.readUnsignedShort(); attributes > 0; attributes--) {
                boolean isCode = strings[in.readUnsignedShort()].equals("Code");
                var body = in.readNBytes(in.readInt());
                returnsField |= isCode
                        && Arrays.equals(body, CODE_OFFSET, CODE_OFFSET + GETTER.length, GETTER, 0, GETTER.length);
            }
            if ((flags & STATIC_OR_SYNTHETIC) == 0) {
                members.add(new Member(name, takesNothing && returnsField));
            }
        }
        return members;
    }
}
