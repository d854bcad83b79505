package dev.casty.processor.read.call;

import java.util.List;
import javax.lang.model.element.TypeElement;

/**
 * The type of an expression. A generated class is described by its actor, because the compiler may see no such class yet,
 * or one from an earlier build.
 */
sealed interface SourceType {
    /** A class that is not generated. {@code arguments} may be incomplete. */
    record Declared(TypeElement element, List<SourceType> arguments) implements SourceType {
        SourceType argument(int index) {
            return index < arguments.size() ? arguments.get(index) : Other.UNKNOWN;
        }
    }

    record ArrayOf(SourceType component) implements SourceType {}

    /** The ref of an actor, or one of the ref's inner classes. */
    record Ref(TypeElement actor, Form form) implements SourceType {
        Ref in(Form other) {
            return new Ref(actor, other);
        }
    }

    /** The record of an operation, or their common interface if the name is empty. */
    record OperationRecord(TypeElement actor, String name) implements SourceType {}

    enum Other implements SourceType {
        /** A primitive, or another value that is no ref and leads to none. */
        PLAIN,
        /** Anything, including a ref. */
        UNKNOWN
    }

    /** How the methods of a ref call the actor. */
    enum Form {
        BLOCKING,
        ASYNC,
        ONE_WAY,
        /** The expression is the name of the ref's class. */
        STATIC
    }
}
