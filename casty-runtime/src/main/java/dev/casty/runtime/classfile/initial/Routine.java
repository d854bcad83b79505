package dev.casty.runtime.classfile.initial;

import dev.casty.runtime.classfile.ClassFile.FieldRef;
import dev.casty.runtime.classfile.ClassFile.MethodRef;
import dev.casty.runtime.classfile.Descriptors;
import dev.casty.runtime.classfile.Instruction;
import dev.casty.runtime.classfile.MethodBody;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The dependencies within one constructor, or within a method that it may call. The order of the statements is ignored, and whatever
 * a statement reads may flow into everything that it assigns, and into every mutable object that it mentions.
 */
final class Routine {
    /** The method's result and its changes to its operands, as far as they don't come from the caller. */
    final Value result = new Value();

    /** Everything that its callers pass to it, and the conditions under which they call it. */
    final Value context = new Value();

    private final Construction construction;
    private final MethodRef method;
    private final boolean isStatic;
    private final List<String> parameters;
    private final Map<Integer, Value> locals = new HashMap<>();

    /** A statement, what it reads, and what it may write, which includes the changes that its void calls make. */
    private record Flow(Statement statement, Value input, Value output) {}

    Routine(Construction construction, MethodRef method, boolean isStatic) {
        this.construction = construction;
        this.method = method;
        this.isStatic = isStatic;
        parameters = Descriptors.parameterSlots(method.descriptor());
    }

    void analyze(MethodBody body) {
        var flows = new ArrayList<Flow>();
        for (var statement : Statement.allOf(body)) {
            var flow = new Flow(statement, new Value(), new Value());
            flow.input().flowsInto(flow.output());
            flow.output().flowsInto(result);
            statement.instructions().forEach(each -> connect(flow, each));
            if (changesSharedContainer(statement)) {
                flow.input().raiseTo(Variability.UNKNOWN);
            }
            flows.add(flow);
        }
        flows.forEach(each -> connectControlled(each, flows, body));
    }

    private void connect(Flow flow, Instruction instruction) {
        switch (instruction) {
            case Instruction.Load load -> mention(flow, load.slot(), false);
            case Instruction.Store store -> mention(flow, store.slot(), true);
            case Instruction.GetField(var field, boolean isShared) -> mention(flow, field, isShared, false);
            case Instruction.PutField(var field, boolean isShared) -> mention(flow, field, isShared, true);
            case Instruction.Invoke call -> call(flow, call);
            case Instruction.Lambda lambda -> call(flow, lambda.body());
            // The JDK's own call sites concatenate strings, match patterns and implement the methods of records.
            case Instruction.Dynamic dynamic
            when !LibraryCalls.isLibrary(dynamic.bootstrap().owner()) ->
                flow.input().raiseTo(Variability.UNKNOWN);
            default -> {}
        }
    }

    private void mention(Flow flow, int slot, boolean isAssigned) {
        if (!isStatic && slot == 0) {
            return; // the fields of the receiver are followed one by one
        }
        var local = locals.computeIfAbsent(slot, _ -> new Value());
        local.flowsInto(flow.input());
        if (isAssigned || !LibraryCalls.isImmutable(typeOf(slot))) {
            flow.output().flowsInto(local);
        }
    }

    /** Only parameters have a known type. */
    private String typeOf(int slot) {
        int index = isStatic ? slot : slot - 1;
        return index >= 0 && index < parameters.size() ? parameters.get(index) : "Ljava/lang/Object;";
    }

    private void mention(Flow flow, FieldRef field, boolean isShared, boolean isAssigned) {
        var value = construction.field(field);
        boolean isMutable = !LibraryCalls.isImmutable(field.descriptor());
        if (!isShared && construction.isOwn(field)) {
            if (isAssigned || isMutable) {
                flow.output().flowsInto(value);
                context.flowsInto(value);
            }
        } else if (isAssigned && (isShared || !method.isConstructor())) {
            value.raiseTo(Variability.UNKNOWN); // the next instance reads what this one has left
        } else if (!isAssigned && LibraryCalls.isContainer(field.descriptor())) {
            flow.output().flowsInto(value);
        }
        if (!isAssigned || (isMutable && construction.isOwn(field))) { // an assignment may create an alias
            value.flowsInto(flow.input());
        }
    }

    private void call(Flow flow, Instruction.Invoke call) {
        var callee = construction.routineFor(call, method);
        boolean isVoid = Descriptors.returnType(call.method().descriptor()).equals("V");
        callee.result.flowsInto(isVoid ? flow.output() : flow.input());
        flow.input().flowsInto(callee.context);
        context.flowsInto(callee.context);
    }

    /** Such a statement takes from a pool or adds to a registry, which the next instance then finds changed. */
    private boolean changesSharedContainer(Statement statement) {
        return statement.instructions().stream().anyMatch(Routine::mutates)
                && statement.instructions().stream().anyMatch(this::readsSharedContainer);
    }

    private static boolean mutates(Instruction instruction) {
        return switch (instruction) {
            case Instruction.Invoke call -> LibraryCalls.mutates(call.method());
            case Instruction.Compute(int popped, int pushed) -> popped >= 3 && pushed == 0; // stores in an array
            default -> false;
        };
    }

    private boolean readsSharedContainer(Instruction instruction) {
        return switch (instruction) {
            case Instruction.GetField(var field, boolean isShared) ->
                LibraryCalls.isContainer(field.descriptor()) && (isShared || !construction.isOwn(field));
            case Instruction.Load load -> LibraryCalls.isContainer(typeOf(load.slot()));
            default -> false;
        };
    }

    /** A condition flows into the statements that it may skip or repeat, and so does a statement whose exception is caught. */
    private static void connectControlled(Flow condition, List<Flow> flows, MethodBody body) {
        int offset = condition.statement().offset();
        boolean isCaught = body.catches().stream().anyMatch(each -> each.covers(offset));
        int start = Math.min(offset, condition.statement().targets().min().orElse(offset));
        int end = isCaught
                ? Integer.MAX_VALUE
                : Math.max(offset, condition.statement().targets().max().orElse(offset));
        for (var each : flows) {
            var statement = each.statement();
            if (statement.offset() >= start && statement.offset() < end && !each.equals(condition)) {
                condition.output().flowsInto(each.input());
                end = statement.returns()
                        ? Integer.MAX_VALUE
                        : Math.max(end, statement.targets().max().orElse(end));
            }
        }
    }
}
