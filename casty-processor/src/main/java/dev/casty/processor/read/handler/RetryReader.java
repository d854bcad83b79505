package dev.casty.processor.read.handler;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.RetryModel;
import dev.casty.processor.model.RetryModel.AbortOn;
import dev.casty.processor.model.RetryModel.MaxAttempts;
import dev.casty.processor.model.RetryModel.Multiplier;
import dev.casty.processor.model.RetryModel.Setting;
import dev.casty.processor.model.RetryModel.Time;
import dev.casty.processor.model.SupervisionModel.Value;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.Declarations;
import dev.casty.processor.read.element.DurationParser;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.Members;
import dev.casty.processor.read.element.TypeHierarchy;
import dev.casty.processor.read.type.TypeReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeMirror;

/** Reads the {@code @Retry} annotations of one actor's handlers. */
public record RetryReader(Compilation compilation, TypeReader types, TypeElement actor) {
    private static final List<String> ELEMENTS = List.of(
            "maxAttempts",
            RetryModel.INITIAL_BACKOFF,
            RetryModel.MAX_BACKOFF,
            "multiplier",
            RetryModel.TIME_LIMIT,
            "abortOn");

    /** Reads the handler's own annotation, or else that of the nearest method it overrides. */
    Optional<RetryModel> read(Members.Member handler) {
        return handler.declarations().stream()
                .flatMap(method ->
                        Annotations.find(method, KnownTypes.RETRY).stream().map(each -> read(method, each)))
                .findFirst();
    }

    private RetryModel read(ExecutableElement method, AnnotationMirror annotation) {
        var settings = new ArrayList<Value<Setting>>();
        for (var element : ELEMENTS) {
            for (var value : Annotations.values(annotation, element)) {
                // The compiler itself reports a value of the wrong type.
                setting(element, value.getValue())
                        .ifPresentOrElse(
                                each -> settings.add(new Value<>(each, origin(method, annotation, value))),
                                types::markUnresolved);
            }
        }
        return new RetryModel(
                settings, compilation.isSource(method) ? Origin.of(method, annotation) : types.origin(method));
    }

    private Origin origin(ExecutableElement method, AnnotationMirror annotation, AnnotationValue value) {
        return compilation.isSource(method) ? Origin.of(method, annotation, value) : types.origin(method);
    }

    private Optional<Setting> setting(String element, Object value) {
        return switch (element) {
            case "maxAttempts" ->
                value instanceof Integer count ? Optional.of(new MaxAttempts(count)) : Optional.empty();
            case "multiplier" ->
                value instanceof Number factor ? Optional.of(new Multiplier(factor.doubleValue())) : Optional.empty();
            case "abortOn" -> value instanceof TypeMirror type ? abortOn(type) : Optional.empty();
            default -> Annotations.text(value).map(text -> new Time(element, DurationParser.parse(text)));
        };
    }

    private Optional<Setting> abortOn(TypeMirror type) {
        var exception =
                compilation.classOf(type).filter(each -> TypeHierarchy.of(each).contains(KnownTypes.THROWABLE));
        exception.ifPresent(this::noteUse);
        return exception.map(each -> new AbortOn(ClassName.get(each), compilation.isTypeVisible(each, actor)));
    }

    /** Generated code names the enclosing classes too, and any of them may be deprecated. */
    private void noteUse(Element type) {
        Declarations.withEnclosing(type)
                .takeWhile(TypeElement.class::isInstance)
                .forEach(types::recordUse);
    }
}
