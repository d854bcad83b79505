package dev.casty.processor.read.handler;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.LimitModel;
import dev.casty.processor.model.Reply;
import dev.casty.processor.model.RetryModel;
import dev.casty.processor.model.declaration.Method;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.declaration.Parameter;
import dev.casty.processor.model.declaration.Parameter.Role;
import dev.casty.processor.model.declaration.Visibility;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.Members;
import dev.casty.processor.read.element.TypeHierarchy;
import dev.casty.processor.read.type.TypeReader;
import dev.casty.processor.read.type.TypeUse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.WildcardType;
import org.jspecify.annotations.Nullable;

/** Reads the {@code @On} methods of one class, before the actor's messages are known. */
public final class HandlerReader {
    private final Compilation compilation;
    private final TypeReader types;
    private final MethodReader methods;
    private final RetryReader retries;

    public HandlerReader(Compilation compilation, TypeReader types, MethodReader methods, RetryReader retries) {
        this.compilation = compilation;
        this.types = types;
        this.methods = methods;
        this.retries = retries;
    }

    /**
     * A handler as declared, not yet matched with messages.
     *
     * @param replyVisibility the effective visibility of the reply type
     * @param replyType the reply type
     * @param message its message parameter; empty unless it has exactly one, of a valid type
     * @param retry its {@code @Retry} annotation; null if it has none
     */
    public record DeclaredHandler(
            Method method,
            Reply reply,
            Visibility replyVisibility,
            TypeMirror replyType,
            Optional<MessageParameter> message,
            @Nullable RetryModel retry,
            @Nullable LimitModel limit) {
        DeclaredHandler(
                Method method,
                Reply reply,
                Visibility replyVisibility,
                TypeMirror replyType,
                Optional<MessageParameter> message,
                @Nullable RetryModel retry) {
            this(method, reply, replyVisibility, replyType, message, retry, null);
        }

        DeclaredHandler with(@Nullable LimitModel declared) {
            return new DeclaredHandler(method, reply, replyVisibility, replyType, message, retry, declared);
        }
    }

    /** The message class that a handler's parameter declares. */
    public record MessageParameter(TypeElement element, TypeMirror mirror, TypeName type, Origin origin) {
        ClassName name() {
            return ClassName.get(element);
        }
    }

    /** Reads the handlers among the methods of a class. */
    public List<DeclaredHandler> read(List<Members.Member> members) {
        var handlers = new ArrayList<DeclaredHandler>();
        for (var each : members) {
            if (each.annotations().contains(KnownTypes.ON)) {
                handlers.add(
                        read(each.method(), retries.read(each).orElse(null)).with(LimitReader.read(each, types)));
            }
        }
        return handlers;
    }

    private DeclaredHandler read(ExecutableElement element, @Nullable RetryModel retry) {
        var method = methods.read(
                element, (type, erased) -> erased.equals(KnownTypes.REPLY_TO) ? Role.REPLY_TO : Role.MESSAGE);
        var seen = methods.typeOf(element);
        for (int i = 0; i < method.parameters().size(); i++) {
            if (method.parameters().get(i).role() == Role.REPLY_TO) {
                var reply = argument(seen.getParameterTypes().get(i), KnownTypes.REPLY_TO, element);
                return new DeclaredHandler(
                        method,
                        new Reply.ViaReplyTo(reply.use().name()),
                        reply.use().visibility(),
                        reply.type(),
                        messageParameter(method, seen.getParameterTypes()),
                        retry);
            }
        }
        return returning(
                method, seen.getReturnType(), element, messageParameter(method, seen.getParameterTypes()), retry);
    }

    private DeclaredHandler returning(
            Method method,
            TypeMirror returned,
            Element where,
            Optional<MessageParameter> messageParameter,
            @Nullable RetryModel retry) {
        if (returned.getKind() == TypeKind.VOID || method.returnType().equals(KnownTypes.VOID)) {
            return new DeclaredHandler(
                    method, new Reply.Acknowledgement(), Visibility.PUBLIC, returned, messageParameter, retry);
        }
        if (compilation
                .classOf(returned)
                .filter(each -> TypeHierarchy.of(each).contains(KnownTypes.COMPLETION_STAGE))
                .isPresent()) {
            var reply = argument(returned, KnownTypes.COMPLETION_STAGE, where);
            return new DeclaredHandler(
                    method,
                    new Reply.Stage(reply.use().name()),
                    reply.use().visibility(),
                    reply.type(),
                    messageParameter,
                    retry);
        }
        var reply = types.read(returned, where);
        return new DeclaredHandler(
                method, new Reply.Value(reply.name()), reply.visibility(), returned, messageParameter, retry);
    }

    /** A type argument that is a reply type. */
    private record Argument(TypeMirror type, TypeUse use) {}

    /**
     * Returns the reply type of a {@code ReplyTo} or {@code CompletionStage}. A wildcard becomes its bound,
     * {@code Void} becomes void, and a missing argument becomes {@code Object}.
     */
    private Argument argument(TypeMirror type, ClassName supertype, Element where) {
        var argument = compilation.argument(type, supertype).flatMap(HandlerReader::bound);
        if (argument.isEmpty()) {
            return new Argument(type, new TypeUse(ClassName.OBJECT, true, Visibility.PUBLIC));
        }
        var use = types.read(argument.get(), where);
        return new Argument(
                argument.get(),
                use.name().equals(KnownTypes.VOID) ? new TypeUse(TypeName.VOID, true, Visibility.PUBLIC) : use);
    }

    private static Optional<TypeMirror> bound(TypeMirror argument) {
        if (argument.getKind() != TypeKind.WILDCARD) {
            return Optional.of(argument);
        }
        var wildcard = (WildcardType) argument;
        return Optional.<TypeMirror>ofNullable(wildcard.getSuperBound())
                .or(() -> Optional.ofNullable(wildcard.getExtendsBound()));
    }

    private Optional<MessageParameter> messageParameter(Method method, List<? extends TypeMirror> mirrors) {
        var messages = method.parameters(Role.MESSAGE);
        if (messages.size() != 1 || !messages.get(0).kind().isMessage()) {
            return Optional.empty();
        }
        var parameter = messages.get(0);
        var mirror = mirrors.get(method.parameters().indexOf(parameter));
        return compilation.classOf(mirror).map(each -> messageParameter(each, mirror, parameter));
    }

    private static MessageParameter messageParameter(TypeElement element, TypeMirror mirror, Parameter parameter) {
        return new MessageParameter(element, mirror, parameter.type(), parameter.origin());
    }
}
