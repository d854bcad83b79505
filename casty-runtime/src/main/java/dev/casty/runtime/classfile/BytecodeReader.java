package dev.casty.runtime.classfile;

import dev.casty.runtime.classfile.ClassFile.Bootstrap;
import dev.casty.runtime.classfile.Instruction.Compute;
import dev.casty.runtime.classfile.Instruction.Dispatch;
import dev.casty.runtime.classfile.Instruction.Invoke;
import dev.casty.runtime.classfile.Instruction.Jump;
import dev.casty.runtime.classfile.Instruction.Shuffle;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Decodes one {@code Code} attribute. The opcodes are those of JVMS 7, and the comments give their mnemonics. */
final class BytecodeReader {

    /** The sizes of an int, a long, a float, a double and a reference, which is the order of each group of opcodes. */
    private static final int[] SIZES = {1, 2, 1, 2, 1};

    private static final int REF_INVOKE_STATIC = 6;
    private static final int REF_INVOKE_SPECIAL = 7;
    private static final int REF_NEW_INVOKE_SPECIAL = 8;

    private final ConstantPool constants;
    private final List<Bootstrap> bootstraps;
    private final ByteBuffer attribute;
    private final int locals;
    private final ByteBuffer code;

    BytecodeReader(ConstantPool constants, List<Bootstrap> bootstraps, byte[] bytes) {
        this.constants = constants;
        this.bootstraps = bootstraps;
        attribute = ByteBuffer.wrap(bytes);
        attribute.getChar(); // the size of the stack
        locals = attribute.getChar();
        int length = attribute.getInt();
        code = attribute.slice(attribute.position(), length);
        attribute.position(attribute.position() + length);
    }

    MethodBody read() {
        var instructions = new TreeMap<Integer, Instruction>();
        while (code.hasRemaining()) {
            int offset = code.position();
            instructions.put(offset, instruction(offset, unsignedByte()));
        }
        var catches = new ArrayList<MethodBody.Catch>();
        for (int left = attribute.getChar(); left > 0; left--) {
            catches.add(new MethodBody.Catch(attribute.getChar(), attribute.getChar(), attribute.getChar()));
            attribute.getChar(); // the type of the exception
        }
        return new MethodBody(locals, instructions, catches);
    }

    private Instruction instruction(int offset, int opcode) {
        if (opcode <= 0x14) {
            return constant(opcode);
        } else if (opcode <= 0x56) {
            return loadOrStore(opcode);
        } else if (opcode <= 0x5f) {
            return shuffle(opcode);
        } else if (opcode <= 0x98) {
            return arithmetic(opcode);
        } else if (opcode <= 0xb1) {
            return control(offset, opcode);
        }
        return opcode <= 0xba ? memberAccess(opcode) : other(offset, opcode);
    }

    private Instruction constant(int opcode) {
        return switch (opcode) {
            case 0x00 -> new Compute(0, 0); // nop
            case 0x01 -> new Instruction.PushNull();
            case 0x09, 0x0a, 0x0e, 0x0f -> new Compute(0, 2); // lconst, dconst
            case 0x10, 0x12 -> skipping(1, new Compute(0, 1)); // bipush, ldc
            case 0x11, 0x13 -> skipping(2, new Compute(0, 1)); // sipush, ldc_w
            case 0x14 -> skipping(2, new Compute(0, 2)); // ldc2_w
            default -> new Compute(0, 1); // iconst, fconst
        };
    }

    private Instruction loadOrStore(int opcode) {
        if (opcode <= 0x19) { // iload to aload
            return new Instruction.Load(unsignedByte(), SIZES[opcode - 0x15]);
        } else if (opcode <= 0x2d) { // iload_0 to aload_3
            return new Instruction.Load((opcode - 0x1a) % 4, SIZES[(opcode - 0x1a) / 4]);
        } else if (opcode <= 0x35) { // iaload to saload
            return new Compute(2, opcode == 0x2f || opcode == 0x31 ? 2 : 1);
        } else if (opcode <= 0x3a) { // istore to astore
            return new Instruction.Store(unsignedByte(), SIZES[opcode - 0x36]);
        } else if (opcode <= 0x4e) { // istore_0 to astore_3
            return new Instruction.Store((opcode - 0x3b) % 4, SIZES[(opcode - 0x3b) / 4]);
        } else if (opcode == 0x53) { // aastore
            return new Instruction.StoreElement();
        }
        return new Compute(opcode == 0x50 || opcode == 0x52 ? 4 : 3, 0); // iastore to sastore
    }

    private static Instruction shuffle(int opcode) {
        return switch (opcode) {
            case 0x57 -> new Shuffle(1, List.of()); // pop
            case 0x58 -> new Shuffle(2, List.of()); // pop2
            case 0x59 -> new Shuffle(1, List.of(0, 0)); // dup
            case 0x5a -> new Shuffle(2, List.of(1, 0, 1)); // dup_x1
            case 0x5b -> new Shuffle(3, List.of(2, 0, 1, 2)); // dup_x2
            case 0x5c -> new Shuffle(2, List.of(0, 1, 0, 1)); // dup2
            case 0x5d -> new Shuffle(3, List.of(1, 2, 0, 1, 2)); // dup2_x1
            case 0x5e -> new Shuffle(4, List.of(2, 3, 0, 1, 2, 3)); // dup2_x2
            default -> new Shuffle(2, List.of(1, 0)); // swap
        };
    }

    private Instruction arithmetic(int opcode) {
        int size = SIZES[opcode % 2];
        if (opcode <= 0x73) { // iadd to drem
            return new Compute(2 * size, size);
        } else if (opcode <= 0x77) { // ineg to dneg
            return new Compute(size, size);
        } else if (opcode <= 0x7d) { // ishl to lushr
            return new Compute(size + 1, size);
        } else if (opcode <= 0x83) { // iand to lxor
            return new Compute(2 * size, size);
        }
        return switch (opcode) {
            case 0x84 -> skipping(2, new Compute(0, 0)); // iinc
            case 0x85, 0x87, 0x8c, 0x8d -> new Compute(1, 2); // i2l, i2d, f2l, f2d
            case 0x88, 0x89, 0x8e, 0x90, 0x95, 0x96 -> new Compute(2, 1); // l2i, l2f, d2i, d2f, fcmp
            case 0x8a, 0x8f -> new Compute(2, 2); // l2d, d2l
            case 0x94, 0x97, 0x98 -> new Compute(4, 1); // lcmp, dcmp
            default -> new Compute(1, 1); // i2f, f2i, i2b, i2c, i2s
        };
    }

    private Instruction control(int offset, int opcode) {
        if (opcode <= 0xa6) { // ifeq to ifle, and if_icmpeq to if_acmpne
            return new Jump(opcode <= 0x9e ? 1 : 2, offset + code.getShort());
        }
        return switch (opcode) {
            case 0xa7 -> new Jump(0, offset + code.getShort()); // goto
            case 0xa8, 0xa9 -> throw unsupported(opcode); // jsr and ret, which no compiler has used since Java 6
            case 0xaa, 0xab -> jumpTable(offset, opcode == 0xaa); // tableswitch, lookupswitch
            case 0xb1 -> new Instruction.Return(0);
            default -> new Instruction.Return(SIZES[opcode - 0xac]);
        };
    }

    private Instruction jumpTable(int offset, boolean isDense) {
        code.position((offset + 4) / 4 * 4);
        int otherwise = offset + code.getInt();
        int lowest = isDense ? code.getInt() : 0;
        int count = isDense ? code.getInt() - lowest + 1 : code.getInt();
        var cases = new TreeMap<Integer, Integer>();
        for (int index = 0; index < count; index++) {
            cases.put(isDense ? lowest + index : code.getInt(), offset + code.getInt());
        }
        return new Instruction.Switch(cases, otherwise);
    }

    private Instruction memberAccess(int opcode) {
        int index = code.getChar();
        return switch (opcode) {
            case 0xb2, 0xb4 -> new Instruction.GetField(constants.field(index), opcode == 0xb2);
            case 0xb3, 0xb5 -> new Instruction.PutField(constants.field(index), opcode == 0xb3);
            case 0xb6 -> new Invoke(Dispatch.VIRTUAL, constants.method(index));
            case 0xb7 -> new Invoke(Dispatch.SPECIAL, constants.method(index));
            case 0xb8 -> new Invoke(Dispatch.STATIC, constants.method(index));
            case 0xb9 -> skipping(2, new Invoke(Dispatch.VIRTUAL, constants.method(index))); // invokeinterface
            default -> skipping(2, callSite(index)); // invokedynamic
        };
    }

    private Instruction callSite(int index) {
        var bootstrap = bootstraps.get(constants.bootstrapOf(index));
        var linker = constants.targetOf(bootstrap.handle());
        if (!linker.owner().equals("java/lang/invoke/LambdaMetafactory")) {
            return new Instruction.Dynamic(linker, constants.descriptor(index));
        }
        int body = bootstrap.arguments().get(1);
        var dispatch = switch (constants.kindOf(body)) {
            case REF_INVOKE_STATIC -> Dispatch.STATIC;
            case REF_INVOKE_SPECIAL, REF_NEW_INVOKE_SPECIAL -> Dispatch.SPECIAL;
            default -> Dispatch.VIRTUAL;
        };
        return new Instruction.Lambda(
                constants.descriptor(index), constants.name(index), new Invoke(dispatch, constants.targetOf(body)));
    }

    private Instruction other(int offset, int opcode) {
        return switch (opcode) {
            case 0xbb -> new Instruction.New(constants.className(code.getChar()));
            case 0xbc -> skipping(1, new Compute(1, 1)); // newarray
            case 0xbd, 0xc1 -> skipping(2, new Compute(1, 1)); // anewarray, instanceof
            case 0xbe -> new Compute(1, 1); // arraylength
            case 0xbf -> new Instruction.Throw();
            case 0xc0 -> skipping(2, new Compute(0, 0)); // checkcast
            case 0xc2, 0xc3 -> new Compute(1, 0); // monitorenter, monitorexit
            case 0xc4 -> wide(unsignedByte(), code.getChar());
            case 0xc5 -> { // multianewarray
                code.getChar();
                yield new Compute(unsignedByte(), 1);
            }
            case 0xc6, 0xc7 -> new Jump(1, offset + code.getShort()); // ifnull, ifnonnull
            case 0xc8 -> new Jump(0, offset + code.getInt()); // goto_w
            default -> throw unsupported(opcode);
        };
    }

    private Instruction wide(int opcode, int slot) {
        return switch (opcode) {
            case 0x15, 0x16, 0x17, 0x18, 0x19 -> new Instruction.Load(slot, SIZES[opcode - 0x15]);
            case 0x36, 0x37, 0x38, 0x39, 0x3a -> new Instruction.Store(slot, SIZES[opcode - 0x36]);
            case 0x84 -> skipping(2, new Compute(0, 0)); // iinc
            default -> throw unsupported(opcode);
        };
    }

    private int unsignedByte() {
        return Byte.toUnsignedInt(code.get());
    }

    private Instruction skipping(int operandBytes, Instruction instruction) {
        code.position(code.position() + operandBytes);
        return instruction;
    }

    private static IllegalArgumentException unsupported(int opcode) {
        return new IllegalArgumentException("unsupported opcode 0x" + Integer.toHexString(opcode));
    }
}
