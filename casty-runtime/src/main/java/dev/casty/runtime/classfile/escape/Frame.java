package dev.casty.runtime.classfile.escape;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The origins of the local variables, the operand stack and the analyzed field at one point of a method. */
final class Frame {
    private final List<Origins> locals;
    private final List<Origins> stack;

    /** An assignment only adds to these, because it may concern another instance. */
    Origins field;

    private Frame(List<Origins> locals, List<Origins> stack, Origins field) {
        this.locals = new ArrayList<>(locals);
        this.stack = new ArrayList<>(stack);
        this.field = field;
    }

    static Frame atEntry(int locals, List<Origins> operands) {
        var frame = new Frame(Collections.nCopies(locals, Origins.NONE), List.of(), Origins.FIELD);
        frame.store(0, operands);
        return frame;
    }

    Frame copy() {
        return new Frame(locals, stack, field);
    }

    /** Returns the frame of an exception handler, whose stack has only the exception. */
    Frame catching() {
        return new Frame(locals, List.of(Origins.UNKNOWN), field);
    }

    void push(Origins value, int size) {
        stack.addAll(Collections.nCopies(size, value));
    }

    /** Returns the slots with the deepest one first. */
    List<Origins> pop(int size) {
        var top = stack.subList(stack.size() - size, stack.size());
        var popped = List.copyOf(top);
        top.clear();
        return popped;
    }

    Origins local(int slot) {
        return locals.get(slot);
    }

    void store(int slot, List<Origins> values) {
        for (int index = 0; index < values.size(); index++) {
            locals.set(slot + index, values.get(index));
        }
    }

    /** Adds the origins of another path to the same instruction, and returns whether any were new. */
    boolean merge(Frame other) {
        var before = field;
        field = field.or(other.field);
        boolean hasNewLocals = merge(locals, other.locals);
        return merge(stack, other.stack) || hasNewLocals || !field.equals(before);
    }

    private static boolean merge(List<Origins> own, List<Origins> other) {
        boolean hasGrown = false;
        for (int slot = 0; slot < own.size(); slot++) {
            if (!other.get(slot).without(own.get(slot)).isEmpty()) {
                own.set(slot, own.get(slot).or(other.get(slot)));
                hasGrown = true;
            }
        }
        return hasGrown;
    }
}
