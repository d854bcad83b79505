package dev.casty.processor.read;

import dev.casty.processor.model.SupervisionModel;
import dev.casty.processor.model.SupervisionModel.DurationText;
import dev.casty.processor.model.SupervisionModel.Supervised;
import dev.casty.processor.model.SupervisionModel.Unspecified;
import dev.casty.processor.model.SupervisionModel.Value;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.DurationParser;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.type.TypeReader;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;

/** Reads an actor's {@code @Supervised} annotation. */
record SupervisionReader(TypeReader types, TypeElement actor, AnnotationMirror annotation) {
    /** The elements of {@code @Backoff} without a default. The compiler reports them if they are missing. */
    private static final Set<String> REQUIRED = Set.of("initial", "max");

    static SupervisionModel read(TypeReader types, TypeElement actor) {
        return Annotations.find(actor, KnownTypes.SUPERVISED)
                .map(each -> new SupervisionReader(types, actor, each).read())
                .orElse(new Unspecified());
    }

    private SupervisionModel read() {
        var backoff = Annotations.value(annotation, "backoff");
        return new Supervised(
                value("strategy", "RESTART", SupervisionReader::constant).value(),
                value("maxRestarts", 3, number(Integer.class)),
                value("within", DurationParser.parse("60s"), SupervisionReader::span),
                backoff(backoff, "initial", DurationParser.parse("0ms"), SupervisionReader::span),
                backoff(backoff, "max", DurationParser.parse("0ms"), SupervisionReader::span),
                backoff(backoff, "multiplier", 2.0, number(Double.class)),
                backoff(backoff, "jitter", 0.2, number(Double.class)),
                value("children", "ONE_FOR_ONE", SupervisionReader::constant).value());
    }

    private <T> Value<T> value(String member, T otherwise, Function<Object, Optional<T>> reading) {
        return Annotations.value(annotation, member)
                .map(each -> read(each, otherwise, reading))
                .orElseGet(() -> new Value<>(otherwise, Origin.of(actor, annotation)));
    }

    private <T> Value<T> backoff(
            Optional<AnnotationValue> backoff, String member, T otherwise, Function<Object, Optional<T>> reading) {
        if (backoff.isEmpty()) {
            return new Value<>(otherwise, Origin.of(actor, annotation));
        }
        if (!(backoff.get().getValue() instanceof AnnotationMirror nested)) {
            types.markUnresolved();
            return new Value<>(otherwise, Origin.of(actor, annotation, backoff.get()));
        }
        var value = Annotations.value(nested, member);
        if (value.isEmpty() && REQUIRED.contains(member)) {
            types.markUnresolved();
        }
        return value.map(each -> read(each, otherwise, reading))
                .orElseGet(() -> new Value<>(otherwise, Origin.of(actor, annotation, backoff.get())));
    }

    /** The compiler itself reports a value of the wrong type. */
    private <T> Value<T> read(AnnotationValue value, T otherwise, Function<Object, Optional<T>> reading) {
        var read = reading.apply(value.getValue());
        types.markUnresolvedUnless(read.isPresent());
        return new Value<>(read.orElse(otherwise), Origin.of(actor, annotation, value));
    }

    private static Optional<String> constant(Object value) {
        return value instanceof VariableElement constant
                ? Optional.of(constant.getSimpleName().toString())
                : Optional.empty();
    }

    private static Optional<DurationText> span(Object value) {
        return Annotations.text(value).map(DurationParser::parse);
    }

    private static <T> Function<Object, Optional<T>> number(Class<T> type) {
        return value -> Optional.of(value).filter(type::isInstance).map(type::cast);
    }
}
