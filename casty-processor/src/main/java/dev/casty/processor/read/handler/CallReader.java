package dev.casty.processor.read.handler;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.CallModel;
import dev.casty.processor.model.CallModel.Receiver;
import dev.casty.processor.model.CallModel.RequestRetention;
import dev.casty.processor.model.CallModel.ResultHandler;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.declaration.Parameter;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.DurationParser;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.Members;
import dev.casty.processor.read.element.Sagas;
import dev.casty.processor.read.type.TypeReader;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeMirror;

/**
 * Reads an actor's {@code @OnResult} methods and its {@code @RequestRetention}.
 *
 * @param receivers reads a called actor without its own calls, because actors may call each other
 */
public record CallReader(
        Compilation compilation, TypeReader types, MethodReader methods, Function<TypeElement, ActorModel> receivers) {
    private static final String DEFAULT_TIME = "24h";

    public CallModel read(TypeElement actor, List<Members.Member> members) {
        var results = Members.annotated(members, KnownTypes.ON_RESULT)
                .flatMap(each -> result(each).stream())
                .toList();
        var retention = Annotations.find(actor, KnownTypes.REQUEST_RETENTION).map(each -> retention(actor, each));
        return new CallModel(results, retention.orElse(null));
    }

    private Optional<ResultHandler> result(Members.Member member) {
        var method = methods.read(
                member.method(),
                erased -> erased.equals(KnownTypes.RESULT) ? Parameter.Role.RESULT : Parameter.Role.MESSAGE);
        var value = member.find(KnownTypes.ON_RESULT)
                .flatMap(each -> Annotations.value(each, "value"))
                .map(AnnotationValue::getValue);
        if (!(value.orElse(null) instanceof TypeMirror type)
                || !types.read(type, member.method()).resolved()) {
            types.markUnresolved(); // the compiler reports it
            return Optional.empty();
        }
        var receiver = compilation.classOf(type).flatMap(this::actorOf);
        if (receiver.isEmpty() && !types.isResolved()) {
            return Optional.empty();
        }
        return Optional.of(new ResultHandler(
                method,
                receiver.map(ClassName::get).orElse(ClassName.OBJECT),
                receiver.filter(each -> Annotations.has(each, KnownTypes.ACTOR))
                        .map(this::receiver)
                        .orElse(null)));
    }

    /** The actor of a saga exists only in the next round. */
    private Optional<TypeElement> actorOf(TypeElement type) {
        var actor = Sagas.isSaga(type) ? compilation.find(Sagas.actorName(type).canonicalName()) : Optional.of(type);
        types.markUnresolvedUnless(actor.isPresent());
        return actor;
    }

    private Receiver receiver(TypeElement type) {
        var actor = receivers.apply(type);
        types.markUnresolvedUnless(actor.resolved());
        return new Receiver(
                actor.declaration(),
                actor.stableName(),
                actor.refClass(),
                actor.protocol().messages(),
                actor.serializability(),
                actor.expectsStoredMessages(),
                actor.hosting().pool() != null);
    }

    private static RequestRetention retention(TypeElement actor, AnnotationMirror annotation) {
        var time = Annotations.text(annotation, "time");
        return new RequestRetention(
                DurationParser.parse(time.orElse(DEFAULT_TIME)),
                Annotations.number(annotation, "count").orElse(null),
                Origin.of(actor, annotation));
    }
}
