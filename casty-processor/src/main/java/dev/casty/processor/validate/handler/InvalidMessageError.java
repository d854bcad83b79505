package dev.casty.processor.validate.handler;

import dev.casty.processor.model.declaration.MessageKind;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;

/** Creates the error for a type that is used as a message but can't be one. */
final class InvalidMessageError {
    private InvalidMessageError() {}

    static Violation of(MessageKind kind, String type, Origin origin) {
        return Violation.of(Code.NOT_A_MESSAGE, origin, type + " cannot be a message: " + reason(kind))
                .because("a message is a record or another class, or a sealed type that stands for its subtypes")
                .help(help(kind));
    }

    private static String reason(MessageKind kind) {
        return switch (kind) {
            case INTERFACE -> "it is an interface that is not sealed, so its implementations are unknown";
            case OBJECT -> "it would match every value";
            case PRIMITIVE -> "it is a primitive";
            case ARRAY -> "it is an array";
            default -> "it is not a class";
        };
    }

    private static String help(MessageKind kind) {
        return switch (kind) {
            case INTERFACE -> "make it sealed, or add a handler for each class that implements it";
            case OBJECT -> "use specific message types; for a fallback handler, use their sealed supertype";
            default -> "wrap it in a record whose name describes the request";
        };
    }
}
