package dev.casty.runtime.classfile;

import dev.casty.runtime.classfile.ClassFile.FieldRef;
import dev.casty.runtime.classfile.ClassFile.MethodRef;
import java.util.List;
import java.util.Map;

/**
 * A bytecode instruction, reduced to how it moves values and where it continues. Sizes count slots, of which a
 * {@code long} or a {@code double} takes two, and targets are offsets in the bytecode.
 */
public sealed interface Instruction {

    /** Replaces its operands with a result that is none of them: a number, a constant, an array or an array's element. */
    record Compute(int popped, int pushed) implements Instruction {}

    record PushNull() implements Instruction {}

    /** Pops operands and pushes them again in the given order, in which 0 is the deepest. */
    record Shuffle(int popped, List<Integer> pushed) implements Instruction {}

    record Load(int slot, int size) implements Instruction {}

    record Store(int slot, int size) implements Instruction {}

    /** Stores a reference in an array. */
    record StoreElement() implements Instruction {}

    record New(String type) implements Instruction {}

    record GetField(FieldRef field, boolean isStatic) implements Instruction {}

    record PutField(FieldRef field, boolean isStatic) implements Instruction {}

    record Invoke(Dispatch dispatch, MethodRef method) implements Instruction {}

    /**
     * Creates a lambda or a method reference.
     *
     * @param descriptor has the captured values as parameters, and the functional interface as its return type
     * @param name the name of that interface's method
     * @param body gets the captured values as its first operands
     */
    record Lambda(String descriptor, String name, Invoke body) implements Instruction {}

    /** Any other {@code invokedynamic}, such as a string concatenation. */
    record Dynamic(MethodRef bootstrap, String descriptor) implements Instruction {}

    /** Continues at the target, or also at the next instruction if it has operands to test. */
    record Jump(int popped, int target) implements Instruction {}

    /** A case that continues at the default may be left out. */
    record Switch(Map<Integer, Integer> cases, int otherwise) implements Instruction {}

    record Return(int size) implements Instruction {}

    record Throw() implements Instruction {}

    /** How a call selects its method. */
    enum Dispatch {
        STATIC,
        /** Has a receiver, but ignores overriding methods. */
        SPECIAL,
        VIRTUAL
    }
}
