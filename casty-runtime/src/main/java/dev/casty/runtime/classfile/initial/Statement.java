package dev.casty.runtime.classfile.initial;

import dev.casty.runtime.classfile.Descriptors;
import dev.casty.runtime.classfile.Instruction;
import dev.casty.runtime.classfile.Instruction.Dispatch;
import dev.casty.runtime.classfile.MethodBody;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The instructions from one point at which the operand stack is empty to the next. Values leave a statement only through
 * variables, fields and the objects that they refer to.
 *
 * @param offset the offset of the first instruction
 */
record Statement(int offset, List<Instruction> instructions) {

    static List<Statement> allOf(MethodBody body) {
        var statements = new ArrayList<Statement>();
        var depthAt = new HashMap<Integer, Integer>();
        body.catches().forEach(each -> depthAt.put(each.handler(), 1));
        int depth = 0;
        for (var entry : body.instructions().entrySet()) {
            if (depth == 0) {
                statements.add(new Statement(entry.getKey(), new ArrayList<>()));
            }
            var instruction = entry.getValue();
            statements.getLast().instructions().add(instruction);
            depth = depthAt.getOrDefault(entry.getKey(), depth) + growthOf(instruction);
            for (int target : targetsOf(instruction).toArray()) {
                depthAt.put(target, depth);
            }
        }
        return statements;
    }

    /** Returns the offsets to which the statement may jump. */
    IntStream targets() {
        return instructions.stream().flatMapToInt(Statement::targetsOf);
    }

    boolean returns() {
        return instructions.stream().anyMatch(Instruction.Return.class::isInstance);
    }

    private static IntStream targetsOf(Instruction instruction) {
        return switch (instruction) {
            case Instruction.Jump jump -> IntStream.of(jump.target());
            case Instruction.Switch(var cases, int otherwise) ->
                IntStream.concat(cases.values().stream().mapToInt(each -> each), IntStream.of(otherwise));
            default -> IntStream.empty();
        };
    }

    /** Returns the change in the number of slots on the stack. */
    private static int growthOf(Instruction instruction) {
        return switch (instruction) {
            case Instruction.Compute(int popped, int pushed) -> pushed - popped;
            case Instruction.PushNull() -> 1;
            case Instruction.Shuffle(int popped, var pushed) -> pushed.size() - popped;
            case Instruction.Load load -> load.size();
            case Instruction.Store store -> -store.size();
            case Instruction.StoreElement() -> -3;
            case Instruction.New _ -> 1;
            case Instruction.GetField(var field, boolean isStatic) ->
                Descriptors.size(field.descriptor()) - (isStatic ? 0 : 1);
            case Instruction.PutField(var field, boolean isStatic) ->
                -Descriptors.size(field.descriptor()) - (isStatic ? 0 : 1);
            case Instruction.Invoke(var dispatch, var method) ->
                growthOfCall(method.descriptor()) - (dispatch == Dispatch.STATIC ? 0 : 1);
            case Instruction.Lambda lambda -> growthOfCall(lambda.descriptor());
            case Instruction.Dynamic dynamic -> growthOfCall(dynamic.descriptor());
            case Instruction.Jump jump -> -jump.popped();
            case Instruction.Switch _ -> -1;
            case Instruction.Return(int size) -> -size;
            case Instruction.Throw() -> -1;
        };
    }

    private static int growthOfCall(String descriptor) {
        return Descriptors.size(Descriptors.returnType(descriptor))
                - Descriptors.parameterSlots(descriptor).size();
    }
}
