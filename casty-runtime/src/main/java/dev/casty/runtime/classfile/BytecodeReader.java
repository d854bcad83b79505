package dev.casty.runtime.classfile;

import dev.casty.runtime.classfile.ClassFile.FieldRef;
import dev.casty.runtime.classfile.ClassFile.MethodRef;
import dev.casty.runtime.classfile.Instruction.Compute;
import dev.casty.runtime.classfile.Instruction.Dispatch;
import dev.casty.runtime.classfile.Instruction.Dynamic;
import dev.casty.runtime.classfile.Instruction.GetField;
import dev.casty.runtime.classfile.Instruction.Invoke;
import dev.casty.runtime.classfile.Instruction.Jump;
import dev.casty.runtime.classfile.Instruction.Lambda;
import dev.casty.runtime.classfile.Instruction.Load;
import dev.casty.runtime.classfile.Instruction.New;
import dev.casty.runtime.classfile.Instruction.PushNull;
import dev.casty.runtime.classfile.Instruction.PutField;
import dev.casty.runtime.classfile.Instruction.Return;
import dev.casty.runtime.classfile.Instruction.Shuffle;
import dev.casty.runtime.classfile.Instruction.Store;
import dev.casty.runtime.classfile.Instruction.StoreElement;
import dev.casty.runtime.classfile.Instruction.Switch;
import dev.casty.runtime.classfile.Instruction.Throw;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.classfile.instruction.ArrayLoadInstruction;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ConvertInstruction;
import java.lang.classfile.instruction.DiscontinuedInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.IncrementInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewPrimitiveArrayInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.NopInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.StackInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.classfile.instruction.ThrowInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.invoke.MethodHandleInfo;
import java.util.List;
import java.util.TreeMap;

/** Translates a method's bytecode into the few kinds of {@link Instruction} that the analyses distinguish. */
record BytecodeReader(CodeAttribute code) {
    MethodBody read() {
        var instructions = new TreeMap<Integer, Instruction>();
        int offset = 0;
        for (var element : code) {
            if (element instanceof java.lang.classfile.Instruction each) {
                instructions.put(offset, translate(each));
                offset += each.sizeInBytes();
            }
        }
        var catches = code.exceptionHandlers().stream()
                .map(each -> new MethodBody.Catch(
                        offsetOf(each.tryStart()), offsetOf(each.tryEnd()), offsetOf(each.handler())))
                .toList();
        return new MethodBody(code.maxLocals(), instructions, catches);
    }

    private int offsetOf(Label label) {
        return code.labelToBci(label);
    }

    private Instruction translate(java.lang.classfile.Instruction instruction) {
        var opcode = instruction.opcode();
        return switch (instruction) {
            case NopInstruction _, IncrementInstruction _ -> new Compute(0, 0);
            case ConstantInstruction _ when opcode == Opcode.ACONST_NULL -> new PushNull();
            case ConstantInstruction constant ->
                new Compute(0, constant.typeKind().slotSize());
            case LoadInstruction load -> new Load(load.slot(), load.typeKind().slotSize());
            case StoreInstruction store ->
                new Store(store.slot(), store.typeKind().slotSize());
            case ArrayLoadInstruction load -> new Compute(2, load.typeKind().slotSize());
            case ArrayStoreInstruction store when store.typeKind() == TypeKind.REFERENCE -> new StoreElement();
            case ArrayStoreInstruction store -> new Compute(2 + store.typeKind().slotSize(), 0);
            case StackInstruction _ -> shuffle(opcode);
            case OperatorInstruction operation ->
                operator(opcode, operation.typeKind().slotSize());
            case ConvertInstruction conversion ->
                new Compute(
                        conversion.fromType().slotSize(), conversion.toType().slotSize());
            case BranchInstruction branch -> new Jump(operandsOf(opcode), offsetOf(branch.target()));
            case TableSwitchInstruction table -> jumpTable(table.cases(), table.defaultTarget());
            case LookupSwitchInstruction lookup -> jumpTable(lookup.cases(), lookup.defaultTarget());
            case ReturnInstruction exit -> new Return(exit.typeKind().slotSize());
            case ThrowInstruction _ -> new Throw();
            case FieldInstruction access
            when opcode == Opcode.GETFIELD || opcode == Opcode.GETSTATIC ->
                new GetField(FieldRef.of(access.field()), opcode == Opcode.GETSTATIC);
            case FieldInstruction access -> new PutField(FieldRef.of(access.field()), opcode == Opcode.PUTSTATIC);
            case InvokeInstruction call -> new Invoke(dispatch(opcode), MethodRef.of(call.method()));
            case InvokeDynamicInstruction site -> callSite(site);
            case NewObjectInstruction creation -> new New(creation.className().asInternalName());
            case NewPrimitiveArrayInstruction _, NewReferenceArrayInstruction _ -> new Compute(1, 1);
            case NewMultiArrayInstruction creation -> new Compute(creation.dimensions(), 1);
            case TypeCheckInstruction _ -> opcode == Opcode.CHECKCAST ? new Compute(0, 0) : new Compute(1, 1);
            case MonitorInstruction _ -> new Compute(1, 0);
            case DiscontinuedInstruction _ -> throw new IllegalArgumentException("unsupported opcode " + opcode);
        };
    }

    private static Instruction shuffle(Opcode opcode) {
        return switch (opcode) {
            case POP -> new Shuffle(1, List.of());
            case POP2 -> new Shuffle(2, List.of());
            case DUP -> new Shuffle(1, List.of(0, 0));
            case DUP_X1 -> new Shuffle(2, List.of(1, 0, 1));
            case DUP_X2 -> new Shuffle(3, List.of(2, 0, 1, 2));
            case DUP2 -> new Shuffle(2, List.of(0, 1, 0, 1));
            case DUP2_X1 -> new Shuffle(3, List.of(1, 2, 0, 1, 2));
            case DUP2_X2 -> new Shuffle(4, List.of(2, 3, 0, 1, 2, 3));
            default -> new Shuffle(2, List.of(1, 0)); // swap
        };
    }

    private static Instruction operator(Opcode opcode, int size) {
        return switch (opcode) {
            case INEG, LNEG, FNEG, DNEG, ARRAYLENGTH -> new Compute(size, size);
            case ISHL, LSHL, ISHR, LSHR, IUSHR, LUSHR -> new Compute(size + 1, size);
            case LCMP, FCMPL, FCMPG, DCMPL, DCMPG -> new Compute(2 * size, 1);
            default -> new Compute(2 * size, size);
        };
    }

    private static int operandsOf(Opcode branch) {
        return switch (branch) {
            case GOTO, GOTO_W -> 0;
            case IFEQ, IFNE, IFLT, IFGE, IFGT, IFLE, IFNULL, IFNONNULL -> 1;
            default -> 2;
        };
    }

    private static Dispatch dispatch(Opcode call) {
        return switch (call) {
            case INVOKESTATIC -> Dispatch.STATIC;
            case INVOKESPECIAL -> Dispatch.SPECIAL;
            default -> Dispatch.VIRTUAL;
        };
    }

    private Instruction jumpTable(List<SwitchCase> cases, Label otherwise) {
        var targets = new TreeMap<Integer, Integer>();
        cases.forEach(each -> targets.put(each.caseValue(), offsetOf(each.target())));
        return new Switch(targets, offsetOf(otherwise));
    }

    private static Instruction callSite(InvokeDynamicInstruction site) {
        var bootstrap = site.invokedynamic().bootstrap();
        var linker = MethodRef.of(bootstrap.bootstrapMethod().reference());
        if (!linker.owner().equals("java/lang/invoke/LambdaMetafactory")) {
            return new Dynamic(linker, site.type().stringValue());
        }
        var body = (MethodHandleEntry) bootstrap.arguments().get(1);
        var dispatch = switch (body.kind()) {
            case MethodHandleInfo.REF_invokeStatic -> Dispatch.STATIC;
            case MethodHandleInfo.REF_invokeSpecial, MethodHandleInfo.REF_newInvokeSpecial -> Dispatch.SPECIAL;
            default -> Dispatch.VIRTUAL;
        };
        var call = new Invoke(dispatch, MethodRef.of(body.reference()));
        return new Lambda(site.type().stringValue(), site.name().stringValue(), call);
    }
}
