package dev.casty.runtime.classfile;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** A minimal class file parser that reads the constant pool, the fields and the methods (JVMS 4.4 to 4.6). */
public final class ClassFile {
    private static final int HEADER_BYTES = 8;

    /** The access flags, the class and its superclass. */
    private static final int CLASS_BYTES = 6;

    private final Map<Integer, String> texts = new HashMap<>();
    private final Map<Integer, Integer> classNames = new HashMap<>();
    private final Map<Integer, Pair> namesAndTypes = new HashMap<>();
    private final List<Pair> methodRefs = new ArrayList<>();
    private final List<Member> fields;
    private final List<Member> methods;

    /** A method that the class refers to. Its owner has an internal name, such as {@code java/lang/System}. */
    public record MethodRef(String owner, String name, String descriptor) {}

    /**
     * A field or method.
     *
     * @param signature the generic signature, or the descriptor if the member is not generic
     * @param code the {@code Code} attribute, or an empty array
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Member(int flags, String name, String descriptor, String signature, byte[] code) {
        public boolean isStatic() {
            return (flags & 0x0008) != 0;
        }

        public boolean isSynthetic() {
            return (flags & 0x1000) != 0;
        }
    }

    /** A constant that refers to two other constants. */
    private record Pair(int first, int second) {}

    private ClassFile(DataInputStream in) throws IOException {
        in.skipNBytes(HEADER_BYTES);
        readConstants(in);
        in.skipNBytes(CLASS_BYTES);
        in.skipNBytes((long) Short.BYTES * in.readUnsignedShort()); // the interfaces
        fields = readMembers(in);
        methods = readMembers(in);
    }

    /** Returns empty if the file has an unknown format or is not available, as for a lambda or in a native image. */
    public static Optional<ClassFile> of(Class<?> type) {
        try {
            return read(type, type.getName().replace('.', '/'));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    /** Reads a class file as a resource of {@code origin}, or returns empty if there is none. */
    public static Optional<ClassFile> read(Class<?> origin, String internalName) throws IOException {
        try (var file = origin.getResourceAsStream("/" + internalName + ".class")) {
            return file == null
                    ? Optional.empty()
                    : Optional.of(new ClassFile(new DataInputStream(new BufferedInputStream(file))));
        }
    }

    private void readConstants(DataInputStream in) throws IOException {
        int count = in.readUnsignedShort();
        int index = 1;
        while (index < count) {
            int tag = in.readUnsignedByte();
            switch (tag) {
                case 1 -> texts.put(index, in.readUTF());
                case 7 -> classNames.put(index, in.readUnsignedShort());
                case 10, 11 -> methodRefs.add(new Pair(in.readUnsignedShort(), in.readUnsignedShort()));
                case 12 -> namesAndTypes.put(index, new Pair(in.readUnsignedShort(), in.readUnsignedShort()));
                case 8, 16, 19, 20 -> in.skipNBytes(2);
                case 15 -> in.skipNBytes(3);
                case 3, 4, 9, 17, 18 -> in.skipNBytes(4);
                case 5, 6 -> in.skipNBytes(8);
                default -> throw new IOException("unknown constant pool tag " + tag);
            }
            index += tag == 5 || tag == 6 ? 2 : 1; // a long or a double occupies two slots
        }
    }

    private List<Member> readMembers(DataInputStream in) throws IOException {
        var members = new ArrayList<Member>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            int flags = in.readUnsignedShort();
            var name = text(in.readUnsignedShort());
            var descriptor = text(in.readUnsignedShort());
            var signature = descriptor;
            var code = new byte[0];
            for (int attributes = in.readUnsignedShort(); attributes > 0; attributes--) {
                var attribute = text(in.readUnsignedShort());
                int length = in.readInt();
                switch (attribute) {
                    case "Signature" -> signature = text(in.readUnsignedShort());
                    case "Code" -> code = in.readNBytes(length);
                    default -> in.skipNBytes(length);
                }
            }
            members.add(new Member(flags, name, descriptor, signature, code));
        }
        return members;
    }

    private String text(int index) {
        return Objects.requireNonNull(texts.get(index), "text");
    }

    /** Returns the strings in the code and in the annotations, and all names and descriptors. */
    public Stream<String> texts() {
        return texts.values().stream();
    }

    public Stream<Member> instanceFields() {
        return fields.stream().filter(each -> !each.isStatic());
    }

    public Stream<Member> instanceMethods() {
        return methods.stream().filter(each -> !each.isStatic());
    }

    public Stream<MethodRef> calledMethods() {
        return methodRefs.stream().map(ref -> {
            int owner = Objects.requireNonNull(classNames.get(ref.first()), "owner");
            var method = Objects.requireNonNull(namesAndTypes.get(ref.second()), "method");
            return new MethodRef(text(owner), text(method.first()), text(method.second()));
        });
    }
}
