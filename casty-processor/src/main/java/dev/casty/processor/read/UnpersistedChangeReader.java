package dev.casty.processor.read;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.Durability.Field;
import dev.casty.processor.model.UnpersistedChange;
import dev.casty.processor.model.UnpersistedChange.Reason;
import dev.casty.processor.read.call.OperationCalls;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.Suppressions;
import dev.casty.processor.read.element.TypeHierarchy;
import dev.casty.processor.read.source.ClassSource;
import dev.casty.processor.read.source.FieldUses;
import dev.casty.processor.read.source.SourceMember;
import dev.casty.processor.read.source.Tokens;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

/**
 * Finds the fields of a durable actor that its handlers modify although they are not persisted: final constructor
 * fields, and those that a {@code @SaveState} method omits. Most such fields are configuration, so the
 * declaration alone is no reason for a warning, and the source of the handlers is examined.
 */
public record UnpersistedChangeReader(Compilation compilation, TypeElement type, ClassSource source) {
    private static final String CODE = "CASTY-0212";
    private static final List<String> HANDLERS = List.of("On", "OnResult", "OnChildFailure");
    private static final List<String> STATE_METHODS = List.of("SaveState", "LoadState", "OnStart");

    private static final List<ClassName> CONTAINERS = Stream.of(
                    Collection.class, Map.class, StringBuilder.class, StringBuffer.class, BitSet.class)
            .map(ClassName::get)
            .toList();

    /** Returns the changes whose warning is not suppressed, at most one per field. */
    public static List<UnpersistedChange> read(Compilation compilation, TypeElement type, ActorModel actor) {
        if (!(actor.durability() instanceof Durable durable) || Suppressions.covers(type, CODE)) {
            return List.of();
        }
        var fields = durable.fields().stream()
                .filter(each -> (durable.saves().isEmpty() ? each.fromConstructor() : !each.fromConstructor())
                        && !each.isTransient()
                        && !each.isExcluded())
                .filter(each -> !Suppressions.covers(each.origin().element(), CODE))
                .toList();
        if (fields.isEmpty()) {
            return List.of();
        }
        var classes = TypeHierarchy.of(type).classes();
        var source = new ClassSource(
                compilation.names().sourceFiles(),
                each -> OperationCalls.rewriteCertain(compilation, each),
                classes,
                List.of());
        var reader = new UnpersistedChangeReader(compilation, type, source);
        return fields.stream()
                .flatMap(
                        each -> (durable.saves().isEmpty() ? reader.change(actor, each) : reader.unsaved(durable, each))
                                .stream())
                .toList();
    }

    private Optional<UnpersistedChange> change(ActorModel actor, Field field) {
        return declaredType(field).flatMap(held -> shape(compilation, held)).flatMap(shape -> {
            var uses = new FieldUses(field.name(), shape);
            boolean isCopy = source.construction().anyMatch(each -> uses.isCreatedIn(each.tokens()));
            return isCopy || !isMeantToBeShared(actor, field)
                    ? firstChange(field, isCopy ? Reason.PRIVATE_COPY : Reason.CALLERS_OBJECT, uses::isModifiedIn)
                    : Optional.empty();
        });
    }

    /** Constructors and start hooks run again on recovery, so their changes aren't lost. */
    private List<SourceMember> handlerCode(Field field) {
        return ClassSource.calledFrom(source.methods(List.of(field.name())), HANDLERS);
    }

    /** A field that is set while the state is loaded, or at the start, is rebuilt from what was saved. */
    private Optional<UnpersistedChange> unsaved(Durable durable, Field field) {
        var stateCode = ClassSource.calledFrom(source.methods(List.of(field.name())), STATE_METHODS);
        boolean isSeen = stateCode.stream().anyMatch(each -> each.mayUse(field.name()));
        var save = durable.saves().getFirst();
        boolean hasSource = stateCode.stream().anyMatch(each -> each.name().equals(save.name()));
        var returnsField = new Tokens(List.of("return", field.name(), ";"));
        if (stateCode.stream()
                .anyMatch(each -> each.name().equals(save.name()) && each.body().equals(returnsField))) {
            return firstChange(field, Reason.NULL_NOT_LOADED, code -> assignsNull(code, field));
        }
        if (isSeen || (!hasSource && !isDeclaredBelow(field, save.declaredIn()))) {
            return Optional.empty();
        }
        var uses = new FieldUses(
                field.name(),
                declaredType(field).flatMap(held -> shape(compilation, held)).orElse(FieldUses.Shape.RECORD));
        return firstChange(field, Reason.NOT_SAVED, code -> uses.isAssignedIn(code) || uses.isModifiedIn(code));
    }

    private static boolean assignsNull(Tokens code, Field field) {
        return new FieldUses(field.name(), FieldUses.Shape.RECORD)
                .valuesAssignedIn(code)
                .anyMatch(value -> value.is(value.size() - 1, "null") || value.is(value.find("?") + 1, "null"));
    }

    private Optional<UnpersistedChange> firstChange(Field field, Reason reason, Predicate<Tokens> isChange) {
        return handlerCode(field).stream()
                .filter(each -> isChange.test(each.tokens()))
                .findFirst()
                .map(each -> new UnpersistedChange(
                        type.getSimpleName().toString(), field.name(), each.name(), reason, field.origin()));
    }

    private boolean isDeclaredBelow(Field field, ClassName superclass) {
        return classes()
                .takeWhile(each -> !ClassName.get(each).equals(superclass))
                .flatMap(each -> ElementFilter.fieldsIn(each.getEnclosedElements()).stream())
                .anyMatch(each -> each.getSimpleName().contentEquals(field.name()));
    }

    private Optional<TypeMirror> declaredType(Field field) {
        return classes()
                .flatMap(each -> ElementFilter.fieldsIn(each.getEnclosedElements()).stream())
                .filter(each -> each.getSimpleName().contentEquals(field.name()))
                .findFirst()
                .map(Element::asType);
    }

    private Stream<TypeElement> classes() {
        return TypeHierarchy.of(type).classes().stream();
    }

    /** Any other interface is a service rather than state. */
    static Optional<FieldUses.Shape> shape(Compilation compilation, TypeMirror held) {
        if (held.getKind() == TypeKind.ARRAY) {
            return Optional.of(FieldUses.Shape.CONTAINER);
        }
        return compilation.classOf(held).flatMap(each -> {
            if (CONTAINERS.stream().anyMatch(TypeHierarchy.of(each)::contains)
                    || Compilation.qualifiedName(each).startsWith("java.util.concurrent.atomic.")) {
                return Optional.of(FieldUses.Shape.CONTAINER);
            }
            return switch (each.getKind()) {
                case RECORD -> Optional.of(FieldUses.Shape.RECORD);
                case CLASS -> Optional.of(FieldUses.Shape.OBJECT);
                default -> Optional.empty();
            };
        });
    }

    private static boolean isMeantToBeShared(ActorModel actor, Field field) {
        return field.type().toString().startsWith("java.util.concurrent.")
                || actor.providedParameters()
                        .anyMatch(each -> each.parameter().name().equals(field.name()));
    }
}
