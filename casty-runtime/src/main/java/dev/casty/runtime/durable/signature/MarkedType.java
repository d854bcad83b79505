package dev.casty.runtime.durable.signature;

import java.util.Set;

/**
 * A parsed signature with its marks.
 *
 * @param hasMarks whether the signature records marks, which a stored one need not
 * @param marks the marks of the whole value; those of components are in the {@link TypeShape.Composite}s
 */
public record MarkedType(TypeShape shape, boolean hasMarks, Set<Mark> marks) {
    /**
     * Parses a signature.
     *
     * @throws dev.casty.codec.CodecException if it is malformed
     */
    public static MarkedType parse(String signature) {
        return new SignatureReader(signature, 0).readWithMarks();
    }

    public boolean is(Mark mark) {
        return marks.contains(mark);
    }
}
