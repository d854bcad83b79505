package dev.casty.runtime.classfile;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A minimal class file parser that reads the constant pool, the fields and the methods (JVMS 4.4 to 4.6). Classes have
 * internal names, such as {@code java/lang/System}.
 */
public final class ClassFile {
    private static final int HEADER_BYTES = 8;

    private static final int PRIVATE = 0x0002;
    private static final int STATIC = 0x0008;
    private static final int FINAL = 0x0010;
    private static final int SYNTHETIC = 0x1000;

    private final ConstantPool constants;
    private final int flags;
    private final String name;
    private final int superclass;
    private final List<Integer> interfaces;
    private final List<Member> fields;
    private final List<Member> methods;
    private final List<Bootstrap> bootstraps;

    /** A field that the class refers to. The owner may have inherited it. */
    public record FieldRef(String owner, String name, String descriptor) {}

    /** A method that the class refers to. The owner may have inherited it. */
    public record MethodRef(String owner, String name, String descriptor) {
        public boolean isConstructor() {
            return name.equals("<init>");
        }
    }

    /**
     * A field or method.
     *
     * @param signature the generic signature, or the descriptor if the member is not generic
     * @param code the {@code Code} attribute, or an empty array
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Member(int flags, String name, String descriptor, String signature, byte[] code) {
        public boolean isStatic() {
            return (flags & STATIC) != 0;
        }

        public boolean isSynthetic() {
            return (flags & SYNTHETIC) != 0;
        }

        public boolean isOverridable() {
            return (flags & (PRIVATE | STATIC | FINAL)) == 0;
        }
    }

    /** The method that links a dynamic call site, and its arguments, as indexes of constants. */
    record Bootstrap(int handle, List<Integer> arguments) {}

    private ClassFile(DataInputStream in) throws IOException {
        in.skipNBytes(HEADER_BYTES);
        constants = new ConstantPool(in);
        flags = in.readUnsignedShort();
        name = constants.className(in.readUnsignedShort());
        superclass = in.readUnsignedShort();
        interfaces = readIndexes(in);
        fields = readMembers(in);
        methods = readMembers(in);
        bootstraps = readBootstraps(in);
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

    private static List<Integer> readIndexes(DataInputStream in) throws IOException {
        var indexes = new ArrayList<Integer>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            indexes.add(in.readUnsignedShort());
        }
        return indexes;
    }

    private List<Member> readMembers(DataInputStream in) throws IOException {
        var members = new ArrayList<Member>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            members.add(readMember(in));
        }
        return members;
    }

    private Member readMember(DataInputStream in) throws IOException {
        int access = in.readUnsignedShort();
        var memberName = constants.text(in.readUnsignedShort());
        var descriptor = constants.text(in.readUnsignedShort());
        var signature = descriptor;
        var code = new byte[0];
        for (int attributes = in.readUnsignedShort(); attributes > 0; attributes--) {
            var attribute = constants.text(in.readUnsignedShort());
            int length = in.readInt();
            switch (attribute) {
                case "Signature" -> signature = constants.text(in.readUnsignedShort());
                case "Code" -> code = in.readNBytes(length);
                default -> in.skipNBytes(length);
            }
        }
        return new Member(access, memberName, descriptor, signature, code);
    }

    private List<Bootstrap> readBootstraps(DataInputStream in) throws IOException {
        var found = new ArrayList<Bootstrap>();
        for (int attributes = in.readUnsignedShort(); attributes > 0; attributes--) {
            var attribute = constants.text(in.readUnsignedShort());
            int length = in.readInt();
            if (!attribute.equals("BootstrapMethods")) {
                in.skipNBytes(length);
                continue;
            }
            for (int left = in.readUnsignedShort(); left > 0; left--) {
                found.add(new Bootstrap(in.readUnsignedShort(), readIndexes(in)));
            }
        }
        return found;
    }

    public String name() {
        return name;
    }

    public boolean isFinal() {
        return (flags & FINAL) != 0;
    }

    /** Returns empty for {@code Object}. */
    public Optional<String> superclass() {
        return superclass == 0 ? Optional.empty() : Optional.of(constants.className(superclass));
    }

    public Stream<String> interfaces() {
        return interfaces.stream().map(constants::className);
    }

    /** Returns the strings in the code and in the annotations, and all names and descriptors. */
    public Stream<String> texts() {
        return constants.texts();
    }

    /** Returns the classes and array types that the code uses, and the nested, enclosing and permitted classes. */
    public Stream<String> referencedClasses() {
        return constants.classNames();
    }

    public Stream<Member> instanceFields() {
        return fields.stream().filter(each -> !each.isStatic());
    }

    /** Returns the methods, including the static ones and the constructors. */
    public Stream<Member> methods() {
        return methods.stream();
    }

    public Stream<Member> instanceMethods() {
        return methods.stream().filter(each -> !each.isStatic());
    }

    public Stream<FieldRef> accessedFields() {
        return constants.fields();
    }

    public Stream<MethodRef> calledMethods() {
        return constants.methods();
    }

    /**
     * Decodes one of this class's methods, or returns empty if it is abstract or native.
     *
     * @throws IllegalArgumentException if it has an unknown or obsolete instruction
     */
    public Optional<MethodBody> bodyOf(Member method) {
        return method.code().length == 0
                ? Optional.empty()
                : Optional.of(new BytecodeReader(constants, bootstraps, method.code()).read());
    }
}
