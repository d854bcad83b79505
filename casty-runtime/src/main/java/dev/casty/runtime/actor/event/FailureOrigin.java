package dev.casty.runtime.actor.event;

import dev.casty.runtime.actor.telemetry.Descriptions;

/**
 * Identifies the cause of a failure by the class of its root cause and the place that threw it. The exception's message
 * is left out, because it often differs from one actor to the next.
 *
 * @param place the innermost stack frame outside the JDK, or an empty string if there is none
 */
record FailureOrigin(Class<?> exception, String place) {
    static FailureOrigin of(Throwable failure) {
        try {
            var root = Descriptions.rootCause(failure);
            for (var frame : root.getStackTrace()) {
                if (!isOfJdk(frame)) {
                    return new FailureOrigin(root.getClass(), frame.toString());
                }
            }
            return new FailureOrigin(root.getClass(), "");
        } catch (RuntimeException overridden) {
            return new FailureOrigin(failure.getClass(), "");
        }
    }

    private static boolean isOfJdk(StackTraceElement frame) {
        var module = frame.getModuleName();
        return module != null && (module.startsWith("java.") || module.startsWith("jdk."));
    }
}
