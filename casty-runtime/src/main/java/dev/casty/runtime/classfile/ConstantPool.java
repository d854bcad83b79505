package dev.casty.runtime.classfile;

import dev.casty.runtime.classfile.ClassFile.FieldRef;
import dev.casty.runtime.classfile.ClassFile.MethodRef;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The names and references in a class file (JVMS 4.4). Numeric constants are skipped. */
final class ConstantPool {
    private static final int TEXT = 1;
    private static final int LONG = 5;
    private static final int DOUBLE = 6;
    private static final int CLASS = 7;
    private static final int FIELD = 9;
    private static final int METHOD = 10;
    private static final int INTERFACE_METHOD = 11;
    private static final int NAME_AND_TYPE = 12;
    private static final int METHOD_HANDLE = 15;
    private static final int INVOKE_DYNAMIC = 18;

    private final int[] tags;
    private final @Nullable String[] texts;

    /** The two operands of each constant, which are usually the indexes of other constants. */
    private final int[] firsts;

    private final int[] seconds;

    ConstantPool(DataInputStream in) throws IOException {
        int count = in.readUnsignedShort();
        tags = new int[count];
        texts = new String[count];
        firsts = new int[count];
        seconds = new int[count];
        int index = 1;
        while (index < count) {
            read(in, index);
            index += tags[index] == LONG || tags[index] == DOUBLE ? 2 : 1; // these occupy two slots
        }
    }

    private void read(DataInputStream in, int index) throws IOException {
        int tag = in.readUnsignedByte();
        tags[index] = tag;
        switch (tag) {
            case TEXT -> texts[index] = in.readUTF();
            case CLASS -> firsts[index] = in.readUnsignedShort();
            case FIELD, METHOD, INTERFACE_METHOD, NAME_AND_TYPE, INVOKE_DYNAMIC, METHOD_HANDLE -> {
                firsts[index] = tag == METHOD_HANDLE ? in.readUnsignedByte() : in.readUnsignedShort();
                seconds[index] = in.readUnsignedShort();
            }
            case 8, 16, 19, 20 -> in.skipNBytes(2); // a string, method type, module or package
            case 3, 4, 17 -> in.skipNBytes(4); // an int, a float or a dynamic constant
            case LONG, DOUBLE -> in.skipNBytes(8);
            default -> throw new IOException("unknown constant pool tag " + tag);
        }
    }

    String text(int index) {
        return Objects.requireNonNull(texts[index], "text");
    }

    String className(int index) {
        return text(firsts[index]);
    }

    /** Returns the name of a field, a method or a dynamic call site. */
    String name(int index) {
        return text(firsts[seconds[index]]);
    }

    /** Returns the descriptor of a field, a method or a dynamic call site. */
    String descriptor(int index) {
        return text(seconds[seconds[index]]);
    }

    FieldRef field(int index) {
        return new FieldRef(className(firsts[index]), name(index), descriptor(index));
    }

    MethodRef method(int index) {
        return new MethodRef(className(firsts[index]), name(index), descriptor(index));
    }

    /** Returns the position of a dynamic call site's entry in the {@code BootstrapMethods} attribute. */
    int bootstrapOf(int callSite) {
        return firsts[callSite];
    }

    /** Returns the reference kind of a method handle (JVMS 5.4.3.5). */
    int kindOf(int handle) {
        return firsts[handle];
    }

    MethodRef targetOf(int handle) {
        return method(seconds[handle]);
    }

    Stream<String> texts() {
        return Arrays.stream(texts).filter(Objects::nonNull);
    }

    Stream<String> classNames() {
        return indexesOf(CLASS).mapToObj(this::className);
    }

    Stream<FieldRef> fields() {
        return indexesOf(FIELD).mapToObj(this::field);
    }

    Stream<MethodRef> methods() {
        return IntStream.concat(indexesOf(METHOD), indexesOf(INTERFACE_METHOD))
                .sorted()
                .mapToObj(this::method);
    }

    private IntStream indexesOf(int tag) {
        return IntStream.range(0, tags.length).filter(index -> tags[index] == tag);
    }
}
