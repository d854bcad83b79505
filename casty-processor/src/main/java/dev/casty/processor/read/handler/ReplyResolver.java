package dev.casty.processor.read.handler;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.BehaviorModel.ReplyMatch;
import dev.casty.processor.model.Message.ReplySource;
import dev.casty.processor.model.Reply;
import dev.casty.processor.model.declaration.Parameter.Role;
import dev.casty.processor.model.declaration.Visibility;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.handler.HandlerReader.DeclaredHandler;
import dev.casty.processor.read.type.TypeReader;
import dev.casty.processor.read.type.TypeTableReader;
import java.util.List;
import java.util.Optional;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

/** Determines the reply type of each message, and whether each handler conforms to it. */
public record ReplyResolver(Compilation compilation, TypeReader types, TypeTableReader table, TypeElement actor) {

    /**
     * A message's reply type and the declaration that determined it.
     *
     * @param requested the type argument of the message's {@code Request}
     */
    record ResolvedReply(TypeName type, ReplySource source, Visibility visibility, Optional<TypeMirror> requested) {
        static final ResolvedReply NONE =
                new ResolvedReply(TypeName.VOID, ReplySource.NONE, Visibility.PUBLIC, Optional.empty());
    }

    /** Returns the reply type of a message that implements {@code Request}, and adds it to the type table. */
    Optional<ResolvedReply> requested(MessageCollector.Entry message) {
        return compilation.argument(message.mirror(), KnownTypes.REQUEST).map(type -> {
            var use = types.read(type, message.element());
            table.add(type, message.element());
            return use.name().equals(KnownTypes.VOID)
                    ? new ResolvedReply(TypeName.VOID, ReplySource.REQUEST, Visibility.PUBLIC, Optional.of(type))
                    : new ResolvedReply(use.name(), ReplySource.REQUEST, use.visibility(), Optional.of(type));
        });
    }

    /** Returns the reply type of the first handler that is not a void fallback, and adds it to the type table. */
    ResolvedReply inferred(MessageClass message, List<DeclaredHandler> handlers) {
        return handlers.stream()
                .filter(each -> each.method().resolved() && !isVoidFallback(each, message))
                .findFirst()
                .map(this::resolved)
                .orElse(ResolvedReply.NONE);
    }

    private ResolvedReply resolved(DeclaredHandler handler) {
        var type = handler.reply().type();
        if (!type.equals(TypeName.VOID)) {
            table.add(handler.replyType(), actor);
        }
        return new ResolvedReply(type, ReplySource.HANDLER, handler.replyVisibility(), Optional.empty());
    }

    /**
     * Returns whether the handler is void and need not reply with the message's type, but may stash, refuse or call
     * {@code ctx.reply}. That holds if it takes a supertype of the message, and for a behavior's operation with a context.
     */
    private boolean isVoidFallback(DeclaredHandler handler, MessageClass message) {
        var operation = handler.subject().operation();
        boolean isFallback = operation == null
                ? handler.subject()
                        .handled()
                        .filter(each -> !each.name().equals(message.name()))
                        .isPresent()
                : !operation.holder().equals(ClassName.get(actor))
                        && !handler.method().parameters(Role.CONTEXT).isEmpty();
        return isFallback && handler.reply() instanceof Reply.Acknowledgement;
    }

    ReplyMatch match(DeclaredHandler handler, MessageClass message, ResolvedReply resolved) {
        if (isVoidFallback(handler, message)) {
            return resolved.type().equals(TypeName.VOID) ? ReplyMatch.MATCHES : ReplyMatch.VOID_FALLBACK;
        }
        return boxed(handler.reply().type()).equals(boxed(resolved.type())) || isNarrower(handler, resolved)
                ? ReplyMatch.MATCHES
                : ReplyMatch.MISMATCH;
    }

    /** Returns whether a handler replies with a subtype of the requested type. */
    private boolean isNarrower(DeclaredHandler handler, ResolvedReply resolved) {
        return handler.replyType().getKind() == TypeKind.DECLARED
                && resolved.requested()
                        .filter(each -> each.getKind() == TypeKind.DECLARED)
                        .filter(each -> compilation.types().isSubtype(handler.replyType(), each))
                        .isPresent();
    }

    private static TypeName boxed(TypeName type) {
        return type.isPrimitive() ? type.box() : type;
    }
}
