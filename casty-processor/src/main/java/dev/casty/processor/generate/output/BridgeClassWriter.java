package dev.casty.processor.generate.output;

import static java.util.stream.Collectors.joining;

import com.palantir.javapoet.ArrayTypeName;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;

/**
 * Writes the bridge class file through which codecs use Kotlin default values, in the format of JVMS chapter 4. Its
 * methods have no branches, so they need no stack map frames.
 */
public final class BridgeClassWriter {
    private static final int MAGIC = 0xCAFEBABE;
    private static final int JAVA_21 = 65;
    private static final int ACC_STATIC = 0x08;
    private static final int ACC_FINAL = 0x10;
    private static final int ACC_SUPER = 0x20;

    private static final int CONSTANT_UTF8 = 1;
    private static final int CONSTANT_CLASS = 7;
    private static final int CONSTANT_METHODREF = 10;
    private static final int CONSTANT_NAME_AND_TYPE = 12;

    private static final int ACONST_NULL = 0x01;
    private static final int ILOAD = 0x15;
    private static final int LLOAD = 0x16;
    private static final int FLOAD = 0x17;
    private static final int DLOAD = 0x18;
    private static final int ALOAD = 0x19;
    private static final int DUP = 0x59;
    private static final int ARETURN = 0xB0;
    private static final int INVOKESPECIAL = 0xB7;
    private static final int NEW = 0xBB;
    private static final int CHECKCAST = 0xC0;

    private static final String MARKER = "Lkotlin/jvm/internal/DefaultConstructorMarker;";
    private static final Map<TypeName, String> PRIMITIVES = Map.of(
            TypeName.BOOLEAN, "Z",
            TypeName.BYTE, "B",
            TypeName.CHAR, "C",
            TypeName.SHORT, "S",
            TypeName.INT, "I",
            TypeName.LONG, "J",
            TypeName.FLOAT, "F",
            TypeName.DOUBLE, "D");

    private final ByteArrayOutputStream poolBytes = new ByteArrayOutputStream();
    private final DataOutputStream pool = new DataOutputStream(poolBytes);
    private int constants;

    /** A static method that passes its erased {@code parameters} to the synthetic constructor of {@code type}. */
    public record Bridge(String name, ClassName type, List<TypeName> parameters) {}

    private BridgeClassWriter() {}

    // final class CartDispatchDefaults {
    static void write(ClassName name, List<Bridge> bridges, OutputStream file) throws IOException {
        var writer = new BridgeClassWriter();
        var bodyBytes = new ByteArrayOutputStream();
        var body = new DataOutputStream(bodyBytes);
        body.writeShort(ACC_FINAL | ACC_SUPER);
        body.writeShort(writer.type(name));
        body.writeShort(writer.type(ClassName.OBJECT));
        body.writeShort(0); // interfaces
        body.writeShort(0); // fields
        body.writeShort(bridges.size());
        for (var each : bridges) {
            writer.writeMethod(each, body);
        }
        body.writeShort(0); // attributes

        var out = new DataOutputStream(file);
        out.writeInt(MAGIC);
        out.writeInt(JAVA_21);
        out.writeShort(writer.constants + 1);
        writer.poolBytes.writeTo(out);
        bodyBytes.writeTo(out);
    }

    // static Object newLine(Object article, int pieces, int mask) {
    //     return new Line((String) article, pieces, mask, (DefaultConstructorMarker) null);
    // }
    private void writeMethod(Bridge bridge, DataOutputStream out) throws IOException {
        var parameters =
                bridge.parameters().stream().map(BridgeClassWriter::descriptor).collect(joining());
        var untyped = bridge.parameters().stream()
                .map(each -> descriptor(each.isPrimitive() ? each : ClassName.OBJECT))
                .collect(joining());
        int type = type(bridge.type());
        var codeBytes = new ByteArrayOutputStream();
        var code = new DataOutputStream(codeBytes);
        code.writeByte(NEW);
        code.writeShort(type);
        code.writeByte(DUP);
        int slots = 0;
        for (var each : bridge.parameters()) {
            int load = load(each);
            code.writeByte(load);
            code.writeByte(slots);
            if (load == ALOAD) {
                code.writeByte(CHECKCAST);
                code.writeShort(type(each));
            }
            slots += load == LLOAD || load == DLOAD ? 2 : 1;
        }
        code.writeByte(ACONST_NULL);
        code.writeByte(INVOKESPECIAL);
        int signature = constant(CONSTANT_NAME_AND_TYPE, text("<init>"), text("(" + parameters + MARKER + ")V"));
        code.writeShort(constant(CONSTANT_METHODREF, type, signature));
        code.writeByte(ARETURN);

        out.writeShort(ACC_STATIC);
        out.writeShort(text(bridge.name()));
        out.writeShort(text("(" + untyped + ")" + descriptor(ClassName.OBJECT)));
        out.writeShort(1); // attributes
        out.writeShort(text("Code"));
        out.writeInt(12 + codeBytes.size()); // the code and the five numbers around it
        out.writeShort(slots + 3); // the stack holds the new object twice, the arguments and the marker
        out.writeShort(slots);
        out.writeInt(codeBytes.size());
        codeBytes.writeTo(out);
        out.writeShort(0); // exception handlers
        out.writeShort(0); // attributes
    }

    private static int load(TypeName type) {
        return switch (PRIMITIVES.getOrDefault(type, "")) {
            case "" -> ALOAD;
            case "J" -> LLOAD;
            case "F" -> FLOAD;
            case "D" -> DLOAD;
            default -> ILOAD;
        };
    }

    private static String descriptor(TypeName type) {
        return switch (type) {
            case ArrayTypeName array -> "[" + descriptor(array.componentType());
            case ClassName name -> "L" + internalName(name) + ";";
            default -> PRIMITIVES.getOrDefault(type, "V");
        };
    }

    private static String internalName(ClassName name) {
        return name.reflectionName().replace('.', '/');
    }

    private int type(TypeName type) throws IOException {
        return constant(CONSTANT_CLASS, text(type instanceof ClassName name ? internalName(name) : descriptor(type)));
    }

    private int text(String value) throws IOException {
        pool.writeByte(CONSTANT_UTF8);
        pool.writeUTF(value);
        return ++constants;
    }

    private int constant(int tag, int... references) throws IOException {
        pool.writeByte(tag);
        for (int each : references) {
            pool.writeShort(each);
        }
        return ++constants;
    }
}
