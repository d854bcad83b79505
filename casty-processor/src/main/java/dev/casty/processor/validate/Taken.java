package dev.casty.processor.validate;

import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.Handler;

/** Extracts the message type from a handler's signature. */
final class Taken {
    private Taken() {}

    /** Returns whether the handler has exactly one message parameter, of a valid type. */
    static boolean isClear(Handler handler) {
        return handler.messages().size() == 1
                && handler.messages().get(0).form().isMessage();
    }

    /** Returns the message type of a handler for which {@link #isClear} is true. */
    static TypeName by(Handler handler) {
        return handler.messages().get(0).type().withoutAnnotations();
    }
}
