package dev.casty.processor.read.saga;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.HandlerSources;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.Sagas;
import dev.casty.processor.read.source.SourceMember;
import java.util.List;
import java.util.Objects;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;

/** Finds visible evidence that a step, or the receiver of its delivery, can refuse. */
record Refusals(Compilation compilation) {
    private static final String STEP_REFUSED = "StepRefusedException";

    /**
     * Returns whether an attempt of a step can end with a refusal.
     *
     * @param code the source that the step runs
     * @param services the classes of the services that it uses
     * @param asks whether it asks an actor, whose refusal the ask throws
     */
    boolean canRefuse(ExecutableElement step, List<SourceMember> code, List<TypeElement> services, boolean asks) {
        boolean mayThrow = asks || !services.isEmpty() || code.stream().anyMatch(Refusals::throwsAnything);
        var saga = Objects.requireNonNull(step.getEnclosingElement(), "saga");
        boolean isDeclared = lists(step, KnownTypes.RETRY, "abortOn") || lists(saga, Sagas.SAGA, "refusals");
        return (mayThrow && isDeclared)
                || code.stream().anyMatch(each -> refuses(each) || mentions(each, STEP_REFUSED))
                || services.stream()
                        .flatMap(each -> SagaSource.ofPeer(compilation, each).methods().stream())
                        .anyMatch(each -> mentions(each, STEP_REFUSED));
    }

    /** {@code message} is the simple name of the message's class, or an empty string if that is unknown. */
    boolean canRefuse(TypeElement actor, String message) {
        if (!Annotations.has(actor, KnownTypes.DURABLE)) {
            return false;
        }
        var source = SagaSource.ofPeer(compilation, actor);
        var sources = HandlerSources.of(compilation, actor);
        var handlers = source.methods().stream()
                .filter(each -> sources.handles(each, message))
                .toList();
        var code = handlers.isEmpty() ? source.methods() : source.calledFrom(handlers);
        // If the actor throws nothing itself, its declared refusals come from other classes, in any of its handlers.
        return code.stream().anyMatch(Refusals::refuses)
                || (lists(actor, KnownTypes.ACTOR, "refusals")
                        && (code.stream().anyMatch(Refusals::throwsAnything)
                                || source.methods().stream().noneMatch(Refusals::throwsAnything)));
    }

    private static boolean refuses(SourceMember method) {
        var body = method.body();
        return body.indexesOf("refuse").anyMatch(at -> body.is(at - 1, ".", "::"));
    }

    private static boolean throwsAnything(SourceMember method) {
        return mentions(method, "throw") || mentions(method, "throws") || mentions(method, "orElseThrow");
    }

    private static boolean mentions(SourceMember method, String word) {
        return method.tokens().list().contains(word);
    }

    private static boolean lists(Element element, ClassName annotation, String member) {
        return !Annotations.values(element, annotation, member).isEmpty();
    }
}
