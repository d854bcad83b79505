package dev.casty.processor.validate.handler;

import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.Handler;

/** Extracts the message type from a handler's signature. */
final class HandledType {
    private HandledType() {}

    /** Returns whether the handler has exactly one message parameter, of a valid type. */
    static boolean isValid(Handler handler) {
        return handler.messages().size() == 1
                && handler.messages().get(0).kind().isMessage();
    }

    /** Returns the message type of a handler for which {@link #isValid} is true. */
    static TypeName of(Handler handler) {
        return handler.messages().get(0).type().withoutAnnotations();
    }
}
