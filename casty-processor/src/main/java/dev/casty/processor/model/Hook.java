package dev.casty.processor.model;

import dev.casty.processor.model.declaration.Method;
import dev.casty.processor.model.declaration.Parameter;

/** Describes a lifecycle method of an actor, such as an {@code @OnStart} method. */
public record Hook(Kind kind, Method method) {
    /** The lifecycle events, one per annotation. */
    public enum Kind {
        ON_START("OnStart"),
        ON_STOP("OnStop"),
        PRE_RESTART("PreRestart"),
        POST_RESTART("PostRestart"),
        ON_CHILD_FAILURE("OnChildFailure");

        private final String annotation;

        Kind(String annotation) {
            this.annotation = annotation;
        }

        /** Returns the simple name of the annotation. */
        public String annotation() {
            return annotation;
        }
    }

    /** Returns whether generated code can call the hook. */
    public boolean callable() {
        return method.callable() && method.parameters().stream().allMatch(Hook::isSupported);
    }

    private static boolean isSupported(Parameter parameter) {
        return switch (parameter.role()) {
            case CONTEXT, CAUSE, FAILED_MESSAGE, CHILD -> true;
            default -> false;
        };
    }
}
