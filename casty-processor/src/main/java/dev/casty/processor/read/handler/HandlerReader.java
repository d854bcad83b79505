package dev.casty.processor.read.handler;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.Handler;
import dev.casty.processor.model.LimitModel;
import dev.casty.processor.model.Reply;
import dev.casty.processor.model.RetryModel;
import dev.casty.processor.model.declaration.MessageKind;
import dev.casty.processor.model.declaration.Method;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.declaration.Parameter;
import dev.casty.processor.model.declaration.Parameter.Role;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.model.declaration.Visibility;
import dev.casty.processor.model.hosting.ScheduleModel;
import dev.casty.processor.model.operation.Operation;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.Members;
import dev.casty.processor.read.element.Operations;
import dev.casty.processor.read.element.TypeHierarchy;
import dev.casty.processor.read.type.TypeReader;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ExecutableType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.WildcardType;
import org.jspecify.annotations.Nullable;

/** Reads the {@code @On} methods of one class, before the actor's messages are known. */
public record HandlerReader(
        Compilation compilation,
        TypeReader types,
        MethodReader methods,
        RetryReader retries,
        OperationReader operations) {
    /**
     * A handler as declared, not yet matched with messages.
     *
     * @param replyVisibility the effective visibility of the reply type
     * @param replyType the reply type
     * @param retry its {@code @Retry} annotation; null if it has none
     */
    public record DeclaredHandler(
            Method method,
            Reply reply,
            Visibility replyVisibility,
            TypeMirror replyType,
            Subject subject,
            @Nullable RetryModel retry,
            @Nullable LimitModel limit,
            @Nullable ScheduleModel schedule) {
        /** Returns the message class that it introduces, which is never the record of one of the actor's operations. */
        public Optional<MessageParameter> message() {
            return subject.message();
        }

        boolean accepts(MessageClass message) {
            return subject.handled().filter(message::isSubtypeOf).isPresent();
        }

        /** Returns whether this handler's message is the same class as the other's, or a supertype of it. */
        boolean covers(DeclaredHandler other) {
            return other.subject.handled().filter(this::accepts).isPresent();
        }
    }

    /**
     * What a handler handles.
     *
     * @param handled empty unless the handler has exactly one message, of a valid type
     * @param omitted see {@link Handler#omitted}
     */
    record Subject(
            Optional<MessageClass> handled,
            Optional<MessageParameter> message,
            @Nullable Parameter omitted,
            @Nullable Operation operation) {}

    /** The message class that a handler's parameter or annotation declares. */
    public record MessageParameter(TypeElement element, TypeMirror mirror, TypeName type, Origin origin) {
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
        var operation = Operations.declarationOf(member)
                .map(each -> operations.read(each, methods.type()).operation());
        var method = methods.read(element, operation.isPresent() ? OperationReader::roleOf : HandlerReader::roleOf);
        var seen = methods.typeOf(element);
        var reply = reply(method, seen, element);
        var subject = operation.map(HandlerReader::subject).orElseGet(() -> subject(member, method, seen));
        return new DeclaredHandler(
                method,
                reply.form(),
                reply.visibility(),
                reply.type(),
                subject,
                retry,
                LimitReader.read(member, types),
                ScheduleReader.read(member, types));
    }

    private static Role roleOf(TypeName erased) {
        return erased.equals(KnownTypes.REPLY_TO) ? Role.REPLY_TO : Role.MESSAGE;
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

    private static Subject subject(Operation operation) {
        var record = operation.record();
        var omitted = new Parameter("", record, Role.MESSAGE, MessageKind.CLASS, operation.origin());
        return new Subject(Optional.of(MessageClass.ofOperation(record)), Optional.empty(), omitted, operation);
    }

    private Subject subject(Members.Member member, Method method, ExecutableType seen) {
        var parameters = method.parameters(Role.MESSAGE);
        var named = member.declarations().stream()
                .flatMap(each -> namedMessage(each).stream())
                .findFirst()
                .filter(each -> parameters.stream().noneMatch(each::isTakenBy));
        if (named.isPresent()) {
            var omitted = named.get().parameter();
            return parameters.isEmpty() ? subject(omitted, named.get().mirror(), omitted) : invalid(omitted);
        } else if (parameters.size() != 1) {
            return invalid(null);
        }
        var parameter = parameters.getFirst();
        return subject(
                parameter, seen.getParameterTypes().get(method.parameters().indexOf(parameter)), null);
    }

    private Subject subject(Parameter parameter, TypeMirror mirror, @Nullable Parameter omitted) {
        var element = compilation.classOf(mirror).filter(_ -> parameter.kind().isMessage());
        return new Subject(
                element.map(MessageClass::of),
                element.filter(each -> !operations.isOwn(ClassName.get(each)))
                        .map(each -> new MessageParameter(each, mirror, parameter.type(), parameter.origin())),
                omitted,
                null);
    }

    private static Subject invalid(@Nullable Parameter omitted) {
        return new Subject(Optional.empty(), Optional.empty(), omitted, null);
    }

    /** The class in {@code @On}, described as the parameter that would take it. */
    private record NamedMessage(Parameter parameter, TypeMirror mirror) {
        boolean isTakenBy(Parameter declared) {
            return TypeNames.erased(declared.type()).equals(TypeNames.erased(parameter.type()));
        }
    }

    private Optional<NamedMessage> namedMessage(ExecutableElement method) {
        var value = Operations.namedMessage(method);
        if (value.isEmpty()) {
            return Optional.empty();
        }
        if (!(value.get().getValue() instanceof TypeMirror type)) {
            types.markUnresolved();
            return Optional.empty();
        }
        var use = types.read(type, method);
        var parameter = new Parameter("", use.name(), Role.MESSAGE, methods.kind(type, use), types.origin(method));
        return Optional.of(new NamedMessage(parameter, type));
    }
}
