package dev.casty.processor.read.handler;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.LimitModel;
import dev.casty.processor.model.Reply;
import dev.casty.processor.model.RetryModel;
import dev.casty.processor.model.declaration.Method;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.declaration.Parameter.Role;
import dev.casty.processor.model.declaration.Visibility;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.Members;
import dev.casty.processor.read.element.TypeHierarchy;
import dev.casty.processor.read.type.TypeReader;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ExecutableType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.WildcardType;
import org.jspecify.annotations.Nullable;

/** Reads the {@code @On} methods of one class, before the actor's messages are known. */
public record HandlerReader(Compilation compilation, TypeReader types, MethodReader methods, RetryReader retries) {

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
        /** Returns whether this handler's parameter is one of the classes in a message's hierarchy. */
        boolean accepts(TypeHierarchy type) {
            return message.filter(each -> type.contains(each.name())).isPresent();
        }

        /** Returns whether this handler's parameter is the same class as the other's, or a supertype of it. */
        boolean covers(DeclaredHandler other) {
            return other.message.stream().anyMatch(each -> accepts(each.hierarchy()));
        }
    }

    /** The message class that a handler's parameter declares. */
    public record MessageParameter(
            TypeElement element, TypeHierarchy hierarchy, TypeMirror mirror, TypeName type, Origin origin) {
        ClassName name() {
            return ClassName.get(element);
        }
    }

    /** Reads the handlers among the methods of a class. */
    public List<DeclaredHandler> read(List<Members.Member> members) {
        return Members.annotated(members, KnownTypes.ON).map(this::handler).toList();
    }

    private DeclaredHandler handler(Members.Member member) {
        var retry = retries.read(member).orElse(null);
        var element = member.method();
        var method = methods.read(element, erased -> erased.equals(KnownTypes.REPLY_TO) ? Role.REPLY_TO : Role.MESSAGE);
        var seen = methods.typeOf(element);
        var reply = reply(method, seen, element);
        var message = messageParameter(method, seen.getParameterTypes());
        return new DeclaredHandler(
                method,
                reply.form(),
                reply.visibility(),
                reply.type(),
                message,
                retry,
                LimitReader.read(member, types));
    }

    private record DeclaredReply(Reply form, Visibility visibility, TypeMirror type) {}

    private DeclaredReply reply(Method method, ExecutableType seen, Element where) {
        for (int i = 0; i < method.parameters().size(); i++) {
            if (method.parameters().get(i).role() == Role.REPLY_TO) {
                return argument(seen.getParameterTypes().get(i), KnownTypes.REPLY_TO, where, Reply.ViaReplyTo::new);
            }
        }
        var returned = seen.getReturnType();
        if (returned.getKind() == TypeKind.VOID || method.returnType().equals(KnownTypes.VOID)) {
            return new DeclaredReply(new Reply.Acknowledgement(), Visibility.PUBLIC, returned);
        }
        if (compilation.isClass(returned, each -> TypeHierarchy.of(each).contains(KnownTypes.COMPLETION_STAGE))) {
            return argument(returned, KnownTypes.COMPLETION_STAGE, where, Reply.Stage::new);
        }
        var use = types.read(returned, where);
        return new DeclaredReply(new Reply.Value(use.name()), use.visibility(), returned);
    }

    /**
     * Returns the reply type of a {@code ReplyTo} or {@code CompletionStage}. A wildcard becomes its bound,
     * {@code Void} becomes void, and a missing argument becomes {@code Object}.
     */
    private DeclaredReply argument(
            TypeMirror type, ClassName supertype, Element where, Function<TypeName, Reply> form) {
        var argument = compilation.argument(type, supertype).flatMap(HandlerReader::bound);
        if (argument.isEmpty()) {
            return new DeclaredReply(form.apply(ClassName.OBJECT), Visibility.PUBLIC, type);
        }
        var use = types.read(argument.get(), where);
        return use.name().equals(KnownTypes.VOID)
                ? new DeclaredReply(form.apply(TypeName.VOID), Visibility.PUBLIC, argument.get())
                : new DeclaredReply(form.apply(use.name()), use.visibility(), argument.get());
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
        return compilation
                .classOf(mirror)
                .map(each -> new MessageParameter(
                        each, TypeHierarchy.of(each), mirror, parameter.type(), parameter.origin()));
    }
}
