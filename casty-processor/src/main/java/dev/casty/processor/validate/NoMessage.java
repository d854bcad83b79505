package dev.casty.processor.validate;

import dev.casty.processor.model.MessageForm;
import dev.casty.processor.model.Origin;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;

/** Creates the error for a type that is used as a message but can't be one. */
final class NoMessage {
    private NoMessage() {}

    static Violation of(MessageForm form, String type, Origin origin) {
        return Violation.of(Code.NOT_A_MESSAGE, origin, type + " cannot be a message: " + reason(form))
                .because("a message is a record or another class, or a sealed type that stands for its subtypes")
                .help(cure(form));
    }

    private static String reason(MessageForm form) {
        return switch (form) {
            case INTERFACE -> "it is an interface that is not sealed, so its implementations are unknown";
            case OBJECT -> "it would match every value";
            case PRIMITIVE -> "it is a primitive";
            case ARRAY -> "it is an array";
            default -> "it is not a class";
        };
    }

    private static String cure(MessageForm form) {
        return switch (form) {
            case INTERFACE -> "make it sealed, or add a handler for each class that implements it";
            case OBJECT -> "use specific message types; for a fallback handler, use their sealed supertype";
            default -> "wrap it in a record whose name describes the request";
        };
    }
}
