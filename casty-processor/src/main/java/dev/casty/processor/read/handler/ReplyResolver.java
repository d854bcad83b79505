package dev.casty.processor.read.handler;

import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.BehaviorModel.ReplyMatch;
import dev.casty.processor.model.Message.ReplySource;
import dev.casty.processor.model.Reply;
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

/** Determines the reply type of each message, and whether each handler conforms to it. */
public record ReplyResolver(Compilation compilation, TypeReader types, TypeTableReader table, TypeElement actor) {

    /** A message's reply type and the declaration that determined it. */
    record ResolvedReply(TypeName type, ReplySource source, Visibility visibility) {
        static final ResolvedReply NONE = new ResolvedReply(TypeName.VOID, ReplySource.NONE, Visibility.PUBLIC);
    }

    /**
     * Uses the message's {@code Request} type, or else the first handler that is not a void fallback. The type is added
     * to the type table.
     */
    ResolvedReply resolve(MessageCollector.Entry message, List<DeclaredHandler> handlers) {
        return requested(message)
                .orElseGet(() -> handlers.stream()
                        .filter(each -> each.method().resolved() && !isVoidFallback(each, message))
                        .findFirst()
                        .map(this::resolved)
                        .orElse(ResolvedReply.NONE));
    }

    private ResolvedReply resolved(DeclaredHandler handler) {
        if (!handler.reply().type().equals(TypeName.VOID)) {
            table.add(handler.replyType(), actor);
        }
        return new ResolvedReply(handler.reply().type(), ReplySource.HANDLER, handler.replyVisibility());
    }

    private Optional<ResolvedReply> requested(MessageCollector.Entry message) {
        return compilation.argument(message.mirror(), KnownTypes.REQUEST).map(type -> {
            var use = types.read(type, message.element());
            table.add(type, message.element());
            return use.name().equals(KnownTypes.VOID)
                    ? new ResolvedReply(TypeName.VOID, ReplySource.REQUEST, Visibility.PUBLIC)
                    : new ResolvedReply(use.name(), ReplySource.REQUEST, use.visibility());
        });
    }

    /** Returns whether the handler is a void fallback for a supertype of the message. It may call {@code ctx.reply}. */
    private static boolean isVoidFallback(DeclaredHandler handler, MessageCollector.Entry message) {
        return handler.reply() instanceof Reply.Acknowledgement
                && handler.message()
                        .filter(each -> !each.name().equals(message.name()))
                        .isPresent();
    }

    ReplyMatch match(DeclaredHandler handler, MessageCollector.Entry message, ResolvedReply resolved) {
        if (isVoidFallback(handler, message)) {
            return resolved.type().equals(TypeName.VOID) ? ReplyMatch.MATCHES : ReplyMatch.VOID_FALLBACK;
        }
        return boxed(handler.reply().type()).equals(boxed(resolved.type())) || isNarrower(handler, message)
                ? ReplyMatch.MATCHES
                : ReplyMatch.MISMATCH;
    }

    /** Returns whether a handler replies with a subtype of the requested type. */
    private boolean isNarrower(DeclaredHandler handler, MessageCollector.Entry message) {
        return handler.replyType().getKind() == TypeKind.DECLARED
                && compilation
                        .argument(message.mirror(), KnownTypes.REQUEST)
                        .filter(each -> each.getKind() == TypeKind.DECLARED)
                        .filter(each -> compilation.types().isSubtype(handler.replyType(), each))
                        .isPresent();
    }

    private static TypeName boxed(TypeName type) {
        return type.isPrimitive() ? type.box() : type;
    }
}
