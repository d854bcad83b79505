package dev.casty.processor.model.declaration;

import com.palantir.javapoet.TypeName;

/**
 * Describes a parameter of a handler, hook or constructor.
 *
 * @param type its type as seen from the actor, with inherited type variables substituted and generated names resolved
 * @param kind the kind of message that it would be
 * @param origin the parameter, or the actor if the method is inherited from a class file
 */
public record Parameter(String name, TypeName type, Role role, MessageKind kind, Origin origin) {
    /** The value that generated code passes for a parameter. */
    public enum Role {
        /** A handler's message. Any handler parameter without another role counts as one. */
        MESSAGE,
        /** The actor's own generated context, or a supertype of it. */
        CONTEXT,
        /** The generated context of another actor, which is an error. */
        FOREIGN_CONTEXT,
        /** A handler's {@code ReplyTo<R>}. */
        REPLY_TO,
        /** The {@code Result<R>} of an {@code @OnResult} method. */
        RESULT,
        /** A hook's {@code Throwable}. */
        CAUSE,
        /** The {@code Object} of a {@code @PreRestart} hook. */
        FAILED_MESSAGE,
        /** The {@code ActorRef} of an {@code @OnChildFailure} hook. */
        CHILD,
        /** An argument of a constructor or an operation. */
        ARGUMENT,
        /** A {@code @Provided} constructor parameter. */
        PROVIDED,
        /** An unsupported hook parameter, which is an error. */
        UNKNOWN
    }
}
