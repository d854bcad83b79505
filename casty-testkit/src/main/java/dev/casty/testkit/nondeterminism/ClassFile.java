package dev.casty.testkit.nondeterminism;

import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** A minimal class file parser that reads the constant pool and the fields (JVMS 4.4 and 4.5). */
public final class ClassFile {
    private static final int UTF8 = 1;
    private static final int METHOD = 10;
    private static final int INTERFACE_METHOD = 11;
    /** The size in bytes of a constant after its tag, indexed by tag. A UTF-8 constant carries its own length. */
    private static final int[] LENGTHS = {0, 0, 0, 4, 4, 8, 8, 2, 2, 4, 4, 4, 4, 0, 0, 3, 2, 4, 4, 2, 2};

    private static final int LONG = 5;
    private static final int DOUBLE = 6;
    private static final int HEADER = 8;
    /** The access flags, the class and its superclass. */
    private static final int CLASS_HEADER = 6;

    private static final int ACC_STATIC = 0x8;

    private final Object[] constants;
    private final List<String> instanceFieldTypes = new ArrayList<>();

    record MethodRef(String owner, String name, String descriptor) {}

    /** A constant that refers to one or two other constants. */
    private record Pair(int tag, int first, int second) {}

    private ClassFile(DataInputStream in) throws IOException {
        in.skipNBytes(HEADER);
        constants = new Object[in.readUnsignedShort()];
        for (int number = 1; number < constants.length; number++) {
            int tag = in.readUnsignedByte();
            if (tag == UTF8) {
                constants[number] = in.readUTF();
                continue;
            }
            int length = LENGTHS[tag];
            if (length == 2) {
                constants[number] = new Pair(tag, in.readUnsignedShort(), 0);
            } else if (length == 4) {
                constants[number] = new Pair(tag, in.readUnsignedShort(), in.readUnsignedShort());
            } else {
                in.skipNBytes(length);
            }
            number += tag == LONG || tag == DOUBLE ? 1 : 0; // these occupy two slots
        }
        in.skipNBytes(CLASS_HEADER);
        in.skipNBytes(2L * in.readUnsignedShort()); // the interfaces
        for (int fields = in.readUnsignedShort(); fields > 0; fields--) {
            readField(in);
        }
    }

    private void readField(DataInputStream in) throws IOException {
        boolean isStatic = (in.readUnsignedShort() & ACC_STATIC) != 0;
        in.skipNBytes(2); // the name
        var type = text(in.readUnsignedShort());
        for (int attributes = in.readUnsignedShort(); attributes > 0; attributes--) {
            var name = text(in.readUnsignedShort());
            int length = in.readInt();
            if (name.equals("Signature")) {
                type = text(in.readUnsignedShort());
            } else {
                in.skipNBytes(length);
            }
        }
        if (!isStatic) {
            instanceFieldTypes.add(type);
        }
    }

    /** Reads the file of a class, or returns empty if it has none, as for a lambda. */
    public static Optional<ClassFile> of(Class<?> type) {
        var name = type.getName();
        try (var in = type.getResourceAsStream(name.substring(name.lastIndexOf('.') + 1) + ".class")) {
            return in == null ? Optional.empty() : Optional.of(new ClassFile(new DataInputStream(in)));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    /** Returns whether the constant pool contains the string, such as the descriptor of an annotation. */
    public boolean hasText(String text) {
        return Arrays.asList(constants).contains(text);
    }

    /** Returns the generic signature of each instance field, or its descriptor if it is not generic. */
    public List<String> instanceFieldTypes() {
        return List.copyOf(instanceFieldTypes);
    }

    List<MethodRef> calledMethods() {
        var all = new ArrayList<MethodRef>();
        for (var constant : constants) {
            if (constant instanceof Pair(int tag, int owner, int nameAndType)
                    && (tag == METHOD || tag == INTERFACE_METHOD)) {
                var named = (Pair) constants[nameAndType];
                all.add(new MethodRef(
                        text(((Pair) constants[owner]).first()), text(named.first()), text(named.second())));
            }
        }
        return all;
    }

    private String text(int number) {
        return (String) constants[number];
    }
}
