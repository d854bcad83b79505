package dev.casty.runtime.classfile.escape;

import static dev.casty.runtime.classfile.escape.Origins.ACTOR;
import static dev.casty.runtime.classfile.escape.Origins.ASSIGNED;
import static dev.casty.runtime.classfile.escape.Origins.CREATED;
import static dev.casty.runtime.classfile.escape.Origins.FIELD;
import static dev.casty.runtime.classfile.escape.Origins.NONE;
import static dev.casty.runtime.classfile.escape.Origins.SHARED;
import static dev.casty.runtime.classfile.escape.Origins.UNKNOWN;

import dev.casty.runtime.classfile.ClassFile.FieldRef;
import dev.casty.runtime.classfile.Descriptors;
import dev.casty.runtime.classfile.Instruction;
import dev.casty.runtime.classfile.Instruction.Dispatch;
import dev.casty.runtime.classfile.Instruction.Invoke;
import dev.casty.runtime.classfile.Instruction.Lambda;
import dev.casty.runtime.classfile.MethodBody;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;

/**
 * Follows the values through all paths of one method until nothing changes, as the bytecode verifier does with types.
 * It doesn't look into objects: a value escapes once it is stored anywhere but in a local variable or the analyzed
 * field.
 */
final class MethodFlow {
    private final ActorCode code;
    private final String field;
    private final Summaries summaries;
    private final MethodBody body;

    private final Map<Integer, Frame> frames = new HashMap<>();
    private final TreeSet<Integer> pending = new TreeSet<>();
    private final Map<Site, Origins> sites = new HashMap<>();

    private Origins escaped = NONE;
    private Origins assigned = NONE;
    private Origins returned = NONE;

    /** A call can be the site of two collections: one that is {@code CREATED}, and one that is {@code ASSIGNED}. */
    private record Site(int offset, Origins kind) {}

    MethodFlow(ActorCode code, String field, Summaries summaries, MethodBody body) {
        this.code = code;
        this.field = field;
        this.summaries = summaries;
        this.body = body;
    }

    /** Takes the declared type in each slot of the receiver and the parameters. */
    Summary summarize(List<String> operandTypes) {
        continueAt(0, Frame.atEntry(body.locals(), operands(operandTypes)));
        while (!pending.isEmpty()) {
            int offset = pending.removeFirst();
            var frame = Objects.requireNonNull(frames.get(offset), "frame").copy();
            if (execute(offset, Objects.requireNonNull(body.instructions().get(offset), "instruction"), frame)) {
                continueAt(Objects.requireNonNull(body.instructions().higherKey(offset), "next"), frame);
            }
            for (var each : body.catches()) {
                if (each.covers(offset)) {
                    continueAt(each.handler(), frame.catching());
                }
            }
        }
        return Summary.ofSites(escaped, assigned, returned);
    }

    /** An operand that can't be a collection isn't followed, which keeps the analysis out of most libraries. */
    private List<Origins> operands(List<String> types) {
        var operands = new ArrayList<Origins>();
        for (var type : types) {
            var operand = Origins.operand(operands.size());
            if (code.isActorType(type)) {
                operands.add(ACTOR);
            } else if (JdkCalls.mayBeCollection(type)) {
                operands.add(operand);
            } else {
                escape(operand);
                operands.add(UNKNOWN);
            }
        }
        return operands;
    }

    private void continueAt(int offset, Frame frame) {
        var known = frames.putIfAbsent(offset, frame.copy());
        if (known == null || known.merge(frame)) {
            pending.add(offset);
        }
    }

    /** Returns whether the next instruction can follow. */
    private boolean execute(int offset, Instruction instruction, Frame frame) {
        switch (instruction) {
            case Instruction.Compute(int popped, int pushed) -> {
                frame.pop(popped);
                frame.push(UNKNOWN, pushed);
            }
            case Instruction.PushNull() -> frame.push(NONE, 1);
            case Instruction.Shuffle(int popped, var order) -> {
                var values = frame.pop(popped);
                order.forEach(index -> frame.push(values.get(index), 1));
            }
            case Instruction.Load(int slot, int size) -> frame.push(frame.local(slot), size);
            case Instruction.Store(int slot, int size) -> frame.store(slot, frame.pop(size));
            case Instruction.StoreElement() -> escape(frame.pop(3).getLast());
            case Instruction.New(var type) ->
                frame.push(JdkCalls.isInCollectionsPackage(type) ? site(offset, CREATED) : UNKNOWN, 1);
            case Instruction.GetField(var source, boolean isStatic) -> read(source, isStatic, frame);
            case Instruction.PutField(var target, boolean isStatic) -> write(target, isStatic, frame);
            case Invoke call -> invoke(offset, call, frame);
            case Lambda lambda -> capture(offset, lambda, frame);
            case Instruction.Dynamic(var bootstrap, var descriptor) -> {
                var operands = frame.pop(Descriptors.parameterSlots(descriptor).size());
                finishCall(offset, JdkCalls.ofCallSite(bootstrap), operands, descriptor, frame);
            }
            case Instruction.Jump(int popped, int target) -> {
                frame.pop(popped);
                continueAt(target, frame);
                return popped > 0;
            }
            case Instruction.Switch(var cases, int otherwise) -> {
                frame.pop(1);
                cases.values().forEach(target -> continueAt(target, frame));
                continueAt(otherwise, frame);
                return false;
            }
            case Instruction.Return(int size) -> {
                returned = frame.pop(size).stream().reduce(returned, Origins::or);
                return false;
            }
            case Instruction.Throw() -> {
                return false;
            }
        }
        return true;
    }

    private void read(FieldRef source, boolean isStatic, Frame frame) {
        frame.pop(isStatic ? 0 : 1);
        frame.push(
                isAnalyzed(source) ? frame.field : unknownOf(source.descriptor()),
                Descriptors.size(source.descriptor()));
    }

    private void write(FieldRef target, boolean isStatic, Frame frame) {
        var value = frame.pop(Descriptors.size(target.descriptor())).getFirst();
        frame.pop(isStatic ? 0 : 1);
        if (isAnalyzed(target)) {
            assign(value, frame);
        } else if (!code.isActorType(target.descriptor())) { // the code that reads such a field is analyzed too
            escape(value);
        }
    }

    private boolean isAnalyzed(FieldRef ref) {
        return ref.name().equals(field) && code.isActorType(Descriptors.ofClass(ref.owner()));
    }

    private Origins unknownOf(String type) {
        return code.isActorType(type) ? ACTOR : UNKNOWN;
    }

    private void invoke(int offset, Invoke call, Frame frame) {
        var descriptor = call.method().descriptor();
        int receivers = call.dispatch() == Dispatch.STATIC ? 0 : 1;
        var operands =
                frame.pop(receivers + Descriptors.parameterSlots(descriptor).size());
        finishCall(offset, summaries.ofCall(call, operands), operands, descriptor, frame);
    }

    private void finishCall(int offset, Summary callee, List<Origins> operands, String descriptor, Frame frame) {
        var result = inCaller(callee.returned(), offset, operands, frame);
        escape(inCaller(callee.escaped(), offset, operands, frame));
        assign(inCaller(callee.assigned(), offset, operands, frame), frame);
        var type = Descriptors.returnType(descriptor);
        frame.push(result.replacing(UNKNOWN, unknownOf(type)), Descriptors.size(type));
    }

    /** Translates the origins in a callee's summary into those of this method. */
    private Origins inCaller(Origins inCallee, int offset, List<Origins> operands, Frame frame) {
        var origins = inCallee.only(UNKNOWN.or(ACTOR).or(SHARED)).or(inCallee.overlaps(FIELD) ? frame.field : NONE);
        for (int slot = 0; slot < operands.size(); slot++) {
            origins = inCallee.overlaps(Origins.operand(slot)) ? origins.or(operands.get(slot)) : origins;
        }
        for (var kind : List.of(CREATED, ASSIGNED)) {
            origins = inCallee.overlaps(kind) ? origins.or(site(offset, kind)) : origins;
        }
        return origins;
    }

    /**
     * A lambda stands for the values that it has captured, so they escape with it, and also if its body leaks them. What
     * the body does with the field is accounted for at each call that may run it.
     */
    private void capture(int offset, Lambda lambda, Frame frame) {
        var captured = frame.pop(Descriptors.parameterSlots(lambda.descriptor()).size());
        if (captured.isEmpty() && JdkCalls.createsCollection(lambda.body().method())) {
            frame.push(site(offset, CREATED), 1); // such as ArrayList::new, which stands for its results
            return;
        }
        var operands = new ArrayList<>(captured);
        if (lambda.body().method().isConstructor()) {
            operands.addFirst(UNKNOWN);
        }
        var callee = summaries.ofCall(lambda.body(), operands);
        var leaked = callee.escaped().or(callee.assigned()).or(callee.returned());
        escape(inCaller(leaked.only(Origins.OPERANDS), offset, operands, frame));
        frame.push(captured.stream().reduce(UNKNOWN, Origins::or).without(ACTOR), 1);
    }

    private Origins site(int offset, Origins kind) {
        return sites.computeIfAbsent(new Site(offset, kind), _ -> Origins.site(sites.size()));
    }

    private void escape(Origins value) {
        escaped = escaped.or(value);
    }

    private void assign(Origins value, Frame frame) {
        assigned = assigned.or(value);
        frame.field = frame.field.or(value);
    }
}
