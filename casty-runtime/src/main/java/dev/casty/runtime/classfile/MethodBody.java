package dev.casty.runtime.classfile;

import java.util.List;
import java.util.NavigableMap;

/**
 * The decoded {@code Code} attribute of a method (JVMS 4.7.3).
 *
 * @param locals the number of slots for local variables
 * @param instructions by their offsets in the bytecode
 */
public record MethodBody(int locals, NavigableMap<Integer, Instruction> instructions, List<Catch> catches) {

    /** An exception handler for the instructions from {@code start}, inclusive, to {@code end}. */
    public record Catch(int start, int end, int handler) {
        public boolean covers(int offset) {
            return start <= offset && offset < end;
        }
    }
}
