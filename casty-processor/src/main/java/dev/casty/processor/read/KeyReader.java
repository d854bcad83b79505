package dev.casty.processor.read;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.KeyModel;
import dev.casty.processor.model.SupervisionModel.Value;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.Declarations;
import dev.casty.processor.read.element.DurationParser;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.source.ClassSource;
import dev.casty.processor.read.source.FieldUses;
import dev.casty.processor.read.type.TypeReader;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.TypeKind;

/** Reads the name prefix and the idle timeout from an actor's {@code @Keyed} annotation. */
public final class KeyReader {

    static final ClassName KEYED = KnownTypes.annotation("Keyed");
    private static final String DEFAULT_IDLE = "10m";

    private KeyReader() {}

    public static Optional<String> prefixOf(TypeElement actor) {
        return Annotations.find(actor, KEYED).flatMap(each -> Annotations.text(each, "value"));
    }

    /** The compiler itself reports a missing value, or one of the wrong type. */
    static KeyModel read(Compilation compilation, TypeReader types, TypeElement actor) {
        var annotation = Annotations.find(actor, KEYED).orElse(null);
        if (annotation == null) {
            return new KeyModel.Unkeyed();
        }
        var prefix = text(actor, annotation, "value");
        var idle = text(actor, annotation, "idle");
        if (prefix.isEmpty()
                || (idle.isEmpty() && Annotations.value(annotation, "idle").isPresent())) {
            types.markUnresolved();
        }
        var origin = Origin.of(actor, annotation);
        var time = idle.orElse(new Value<>(DEFAULT_IDLE, origin));
        return new KeyModel.Keyed(
                prefix.orElse(new Value<>("", origin)),
                new Value<>(DurationParser.parse(time.value()), time.origin()),
                Annotations.has(actor, KnownTypes.DURABLE),
                !Annotations.has(actor, KnownTypes.DURABLE) && hasOnlyArguments(compilation, actor));
    }

    private static boolean hasOnlyArguments(Compilation compilation, TypeElement actor) {
        var parameters = Declarations.constructorParameters(actor).toList();
        return actor.getSuperclass().toString().equals(Object.class.getName())
                && Declarations.instanceFields(actor)
                        .allMatch(field -> parameters.stream().anyMatch(each -> keeps(field, each)))
                && parameters.stream()
                        .filter(each -> Annotations.has(each, KnownTypes.PROVIDED))
                        .allMatch(each -> isAssignedUnchanged(compilation, actor, each));
    }

    /** A copy or a wrapper of a dependency may hold state. Without the source, that can't be ruled out. */
    private static boolean isAssignedUnchanged(Compilation compilation, TypeElement actor, VariableElement parameter) {
        var name = parameter.getSimpleName().toString();
        var source = new ClassSource(compilation.names().sourceFiles(), List.of(actor), List.of());
        var uses = new FieldUses(name, FieldUses.Shape.CONTAINER);
        var values = source.construction()
                .flatMap(each -> uses.valuesAssignedIn(each.tokens()))
                .map(each -> String.join("", each.list()))
                .toList();
        var unchanged = Pattern.compile("%1$s|(Objects\\.)?requireNonNull\\(%1$s[,)].*".formatted(Pattern.quote(name)));
        return !values.isEmpty() && values.stream().allMatch(unchanged.asMatchPredicate());
    }

    /** An array or a collection may be a copy of the argument, which the actor then changes. */
    private static boolean keeps(VariableElement field, VariableElement parameter) {
        var type = field.asType().toString();
        boolean mayBeCopy = field.asType().getKind() == TypeKind.ARRAY
                || (type.contains("java.util.") && !type.equals(UUID.class.getName()));
        return field.getModifiers().contains(Modifier.FINAL)
                && field.getSimpleName().contentEquals(parameter.getSimpleName())
                && type.equals(parameter.asType().toString())
                && !mayBeCopy;
    }

    private static Optional<Value<String>> text(TypeElement actor, AnnotationMirror annotation, String member) {
        return Annotations.value(annotation, member)
                .flatMap(value -> Annotations.text(value.getValue())
                        .map(text -> new Value<>(text, Origin.of(actor, annotation, value))));
    }
}
