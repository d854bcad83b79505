package dev.casty.processor.validate;

import dev.casty.processor.model.Handler;
import dev.casty.processor.model.Method;

/** Formats a method's name for diagnostics, as in {@code Cart.add}. */
final class MethodLabel {
    private MethodLabel() {}

    static String of(Method method) {
        return method.declaredIn().simpleName() + "." + method.name();
    }

    static String of(Handler handler) {
        return of(handler.method());
    }
}
