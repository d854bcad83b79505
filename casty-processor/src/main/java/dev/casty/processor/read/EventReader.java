package dev.casty.processor.read;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.EventModel;
import dev.casty.processor.model.EventModel.Event;
import dev.casty.processor.model.SupervisionModel.DurationText;
import dev.casty.processor.model.SupervisionModel.Parsed;
import dev.casty.processor.model.SupervisionModel.Value;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.declaration.Visibility;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.Declarations;
import dev.casty.processor.read.element.DurationParser;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.SealedTypes;
import dev.casty.processor.read.element.StableNames;
import dev.casty.processor.read.type.TypeReader;
import dev.casty.processor.read.type.TypeTableReader;
import java.time.Duration;
import java.util.List;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeMirror;
import org.jspecify.annotations.Nullable;

/** Reads an actor's {@code @Emits} annotation. */
final class EventReader {
    static final ClassName EMITS = KnownTypes.annotation("Emits");
    static final ClassName EVENT_LOG = KnownTypes.annotation("EventLog");
    private static final String FOREVER = "forever";

    private static final int DEFAULT_KEEP = 1_000;
    private static final int DEFAULT_KEEP_IF_LOGGED = 100;

    private final Compilation compilation;
    private final TypeReader types;
    private final TypeElement actor;
    private final List<TypeElement> leaves;

    /** Adds the event classes to the actor's type table. */
    EventReader(Compilation compilation, TypeReader types, TypeTableReader table, TypeElement actor) {
        this.compilation = compilation;
        this.types = types;
        this.actor = actor;
        leaves = Annotations.find(actor, EMITS)
                .flatMap(each -> Annotations.value(each, "value"))
                .flatMap(compilation::classIn)
                .filter(each -> each.getTypeParameters().isEmpty())
                .map(this::expand)
                .orElse(List.of());
        leaves.forEach(each -> table.add(each.asType(), each));
    }

    private List<TypeElement> expand(TypeElement type) {
        var expansion = SealedTypes.expand(type);
        types.markUnresolvedUnless(expansion.isResolved());
        return expansion.leaves();
    }

    /** The compiler itself reports a missing value, or one of the wrong type. */
    EventModel read(FollowerReader followers) {
        var annotation = Annotations.find(actor, EMITS).orElse(null);
        if (annotation == null) {
            return Annotations.find(actor, EVENT_LOG)
                    .<EventModel>map(log -> new EventModel.LogWithoutEvents(Origin.of(actor, log)))
                    .orElseGet(EventModel.Silent::new);
        }
        var value = Annotations.value(annotation, "value").orElse(null);
        if (value == null || !(value.getValue() instanceof TypeMirror type)) {
            types.markUnresolved();
            return new EventModel.Silent();
        }
        TypeName name = types.read(type, actor).name();
        return new EventModel.Emits(
                new Value<>(name, Origin.of(actor, annotation, value)),
                compilation.classOf(type).map(Declarations::effectiveVisibility).orElse(Visibility.PUBLIC),
                leaves.stream().map(EventReader::event).toList(),
                keep(annotation),
                log(),
                followers.read(annotation, leaves));
    }

    private static Event event(TypeElement leaf) {
        return new Event(ClassName.get(leaf), StableNames.ofClass(leaf), StableNames.aliases(leaf));
    }

    private Value<Integer> keep(AnnotationMirror annotation) {
        AnnotationValue value = Annotations.value(annotation, "keep").orElse(null);
        return value != null && value.getValue() instanceof Integer keep
                ? new Value<>(keep, Origin.of(actor, annotation, value))
                : new Value<>(
                        Annotations.has(actor, EVENT_LOG) ? DEFAULT_KEEP_IF_LOGGED : DEFAULT_KEEP,
                        Origin.of(actor, annotation));
    }

    private @Nullable Value<DurationText> log() {
        var annotation = Annotations.find(actor, EVENT_LOG).orElse(null);
        if (annotation == null) {
            return null;
        }
        var text = Annotations.text(annotation, "retention").orElse(FOREVER);
        return new Value<>(
                text.equals(FOREVER) ? new Parsed(text, Duration.ofMillis(Long.MAX_VALUE)) : DurationParser.parse(text),
                Origin.of(actor, annotation));
    }
}
