package dev.casty.processor.read;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.Method;
import dev.casty.processor.model.Origin;
import dev.casty.processor.model.Parameter;
import dev.casty.processor.model.Parameter.Role;
import dev.casty.processor.model.Reply;
import dev.casty.processor.model.RetryModel;
import dev.casty.processor.model.Visibility;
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
final class Handlers {
    private final Compilation compilation;
    private final TypeReader types;
    private final MethodReader methods;
    private final RetryReader retries;

    Handlers(Compilation compilation, TypeReader types, MethodReader methods, RetryReader retries) {
        this.compilation = compilation;
        this.types = types;
        this.methods = methods;
        this.retries = retries;
    }

    /**
     * A handler as declared, not yet matched with messages.
     *
     * @param replyReach the effective visibility of the reply type
     * @param replied the reply type
     * @param message its message parameter; empty unless it has exactly one, of a valid type
     * @param retry its {@code @Retry} annotation; null if it has none
     */
    record Written(
            Method method,
            Reply reply,
            Visibility replyReach,
            TypeMirror replied,
            Optional<Subject> message,
            @Nullable RetryModel retry) {}

    /** The message class that a handler's parameter declares. */
    record Subject(TypeElement element, TypeMirror mirror, TypeName type, Origin origin) {
        ClassName name() {
            return ClassName.get(element);
        }
    }

    /** Reads the handlers among the methods of a class. */
    List<Written> read(List<Members.Member> members) {
        var handlers = new ArrayList<Written>();
        for (var each : members) {
            if (each.annotations().contains(Names.ON)) {
                handlers.add(read(each.method(), retries.read(each).orElse(null)));
            }
        }
        return handlers;
    }

    private Written read(ExecutableElement element, @Nullable RetryModel retry) {
        var method =
                methods.read(element, (type, erased) -> erased.equals(Names.REPLY_TO) ? Role.REPLY_TO : Role.MESSAGE);
        var seen = methods.typeOf(element);
        for (int i = 0; i < method.parameters().size(); i++) {
            if (method.parameters().get(i).role() == Role.REPLY_TO) {
                var reply = argument(seen.getParameterTypes().get(i), Names.REPLY_TO, element);
                return new Written(
                        method,
                        new Reply.Later(reply.use().name()),
                        reply.use().reach(),
                        reply.type(),
                        subject(method, seen.getParameterTypes()),
                        retry);
            }
        }
        return returning(method, seen.getReturnType(), element, subject(method, seen.getParameterTypes()), retry);
    }

    private Written returning(
            Method method, TypeMirror returned, Element where, Optional<Subject> subject, @Nullable RetryModel retry) {
        if (returned.getKind() == TypeKind.VOID || method.returnType().equals(Names.VOID)) {
            return new Written(method, new Reply.Acknowledgement(), Visibility.PUBLIC, returned, subject, retry);
        }
        if (compilation
                .classOf(returned)
                .filter(each -> Lineage.of(each).contains(Names.COMPLETION_STAGE))
                .isPresent()) {
            var reply = argument(returned, Names.COMPLETION_STAGE, where);
            return new Written(
                    method, new Reply.Stage(reply.use().name()), reply.use().reach(), reply.type(), subject, retry);
        }
        var reply = types.read(returned, where);
        return new Written(method, new Reply.Value(reply.name()), reply.reach(), returned, subject, retry);
    }

    /** A type argument that is a reply type. */
    private record Argument(TypeMirror type, TypeUse use) {}

    /**
     * Returns the reply type of a {@code ReplyTo} or {@code CompletionStage}. A wildcard becomes its bound,
     * {@code Void} becomes void, and a missing argument becomes {@code Object}.
     */
    private Argument argument(TypeMirror type, ClassName supertype, Element where) {
        var argument = compilation.argument(type, supertype).flatMap(Handlers::bound);
        if (argument.isEmpty()) {
            return new Argument(type, new TypeUse(ClassName.OBJECT, true, Visibility.PUBLIC));
        }
        var use = types.read(argument.get(), where);
        return new Argument(
                argument.get(),
                use.name().equals(Names.VOID) ? new TypeUse(TypeName.VOID, true, Visibility.PUBLIC) : use);
    }

    private static Optional<TypeMirror> bound(TypeMirror argument) {
        if (argument.getKind() != TypeKind.WILDCARD) {
            return Optional.of(argument);
        }
        var wildcard = (WildcardType) argument;
        return Optional.<TypeMirror>ofNullable(wildcard.getSuperBound())
                .or(() -> Optional.ofNullable(wildcard.getExtendsBound()));
    }

    private Optional<Subject> subject(Method method, List<? extends TypeMirror> mirrors) {
        var messages = method.parameters(Role.MESSAGE);
        if (messages.size() != 1 || !messages.get(0).form().isMessage()) {
            return Optional.empty();
        }
        var parameter = messages.get(0);
        var mirror = mirrors.get(method.parameters().indexOf(parameter));
        return compilation.classOf(mirror).map(each -> subject(each, mirror, parameter));
    }

    private static Subject subject(TypeElement element, TypeMirror mirror, Parameter parameter) {
        return new Subject(element, mirror, parameter.type(), parameter.origin());
    }
}
