package dev.casty.processor.validate.rule;

import dev.casty.processor.model.Handler;
import dev.casty.processor.model.declaration.Method;

/** Formats a method's name for diagnostics, as in {@code Cart.add}. */
public final class MethodLabel {
    private MethodLabel() {}

    public static String of(Method method) {
        return method.declaredIn().simpleName() + "." + method.name();
    }

    public static String of(Handler handler) {
        return of(handler.method());
    }
}
