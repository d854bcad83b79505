package dev.casty.processor.read;

import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.Durability;
import dev.casty.processor.model.Durability.BehaviorState;
import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.Durability.Exclude;
import dev.casty.processor.model.Durability.Field;
import dev.casty.processor.model.Durability.Transient;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.model.declaration.Visibility;
import dev.casty.processor.model.type.JdkTypes;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.Declarations;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.KotlinClass;
import dev.casty.processor.read.element.Members;
import dev.casty.processor.read.element.Sagas;
import dev.casty.processor.read.element.StableNames;
import dev.casty.processor.read.element.TypeHierarchy;
import dev.casty.processor.read.handler.MethodReader;
import dev.casty.processor.read.type.MarkReader;
import dev.casty.processor.read.type.TypeReader;
import dev.casty.processor.read.type.TypeTableReader;
import dev.casty.processor.read.type.TypeUse;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.util.ElementFilter;

/** Reads an actor's {@code @Durable} annotation and the state that it persists. */
record DurabilityReader(Compilation compilation, TypeReader types, TypeElement actor, TypeTableReader table) {
    /** Suppressing this code declares a field to be state although it has the type of a provided value. */
    private static final String PROVIDED_STATE = "CASTY-0211";

    Durability read(
            TypeHierarchy hierarchy, List<TypeElement> behaviors, List<Members.Member> members, MethodReader methods) {
        var annotation = Annotations.find(actor, KnownTypes.DURABLE).orElse(null);
        if (annotation == null) {
            return new Transient();
        }
        Members.annotated(members, KnownTypes.SAVE_STATE)
                .forEach(each -> table.add(methods.typeOf(each.method()).getReturnType(), each.method()));
        var saves = methods.readAll(members, KnownTypes.SAVE_STATE);
        var loads = methods.readAll(members, KnownTypes.LOAD_STATE);
        boolean isCustom = !saves.isEmpty() || !loads.isEmpty();
        var migrations = new MigrationReader(types, methods, table);
        var excludes = excludes(annotation);
        var excluded = excludes.stream().map(Exclude::name).collect(Collectors.toSet());
        var fields = fields(actor, hierarchy, excluded);
        var states = behaviors.stream().map(this::state).toList();
        return new Durable(
                StableNames.ofClass(actor),
                excludes,
                fields,
                saves,
                loads,
                states,
                version(),
                migrations.read(actor, isCustom),
                migrations.readReverts(actor, isCustom),
                Annotations.has(actor, KnownTypes.QUERYABLE),
                Set.of(),
                List.of(),
                Origin.of(actor, annotation));
    }

    private int version() {
        var annotation = Annotations.find(actor, KnownTypes.STATE_VERSION);
        var version = annotation.flatMap(each -> Annotations.number(each, "value"));
        if (annotation.isPresent() && version.isEmpty()) {
            types.markUnresolved();
        }
        return version.orElse(1);
    }

    private List<Exclude> excludes(AnnotationMirror annotation) {
        var excludes = new ArrayList<Exclude>();
        for (var each : Annotations.values(annotation, "exclude")) {
            Annotations.text(each.getValue())
                    .ifPresentOrElse(
                            name -> excludes.add(new Exclude(name, Origin.of(actor, annotation, each))),
                            types::markUnresolved);
        }
        return excludes;
    }

    private BehaviorState state(TypeElement behavior) {
        return new BehaviorState(
                types.declaration(behavior),
                StableNames.of(behavior),
                TypeHierarchy.of(behavior).size(),
                new ConstructorReader(types, table).read(behavior),
                fields(behavior, TypeHierarchy.of(behavior), Set.of()));
    }

    private List<Field> fields(TypeElement holder, TypeHierarchy hierarchy, Set<String> excluded) {
        table.addMarksOf(holder);
        var fields = new ArrayList<Field>();
        var names = new HashSet<String>();
        for (var type : hierarchy.classes()) {
            for (var each : ElementFilter.fieldsIn(type.getEnclosedElements())) {
                boolean isHidden = !names.add(each.getSimpleName().toString());
                if (!each.getModifiers().contains(Modifier.STATIC)) {
                    fields.add(field(holder, each, isHidden, excluded));
                }
            }
        }
        return fields;
    }

    private Field field(TypeElement holder, VariableElement field, boolean isHidden, Set<String> excluded) {
        var name = field.getSimpleName().toString();
        var type = compilation.types().asMemberOf((DeclaredType) holder.asType(), field);
        var use = types.read(type, field);
        var isFinal = field.getModifiers().contains(Modifier.FINAL);
        var read = new Field(
                name,
                Sagas.storedName(holder, field),
                use.name(),
                Declarations.visibility(field),
                compilation.isMemberVisible(field, holder),
                isHidden,
                isFinal,
                field.getModifiers().contains(Modifier.TRANSIENT),
                excluded.contains(name),
                isFinal && holder.equals(actor) && isConstructorParameter(field, use),
                Annotations.suppresses(field, PROVIDED_STATE),
                Annotations.has(field, KnownTypes.QUERYABLE),
                MarkReader.isSensitive(field),
                MarkReader.isRequired(field),
                KotlinClass.nullability(field).rejectsNull(),
                Durability.Sharing.NONE,
                types.origin(field));
        if (read.isPersisted()) {
            table.add(type, field);
        }
        return read;
    }

    /**
     * Returns whether the non-private constructors take a parameter with this name and type. For a collection, all of
     * them must. For other types one is enough, because the final field can't be restored anyway and the other
     * constructors, such as one kept for an earlier version, assign it too.
     */
    private boolean isConstructorParameter(VariableElement field, TypeUse type) {
        var constructors = ElementFilter.constructorsIn(actor.getEnclosedElements()).stream()
                .filter(each -> Declarations.visibility(each) != Visibility.PRIVATE)
                .toList();
        long matching = constructors.stream()
                .filter(each -> hasParameter(each, field, type))
                .count();
        return matching > 0 && (matching == constructors.size() || !JdkTypes.isCollection(type.name()));
    }

    /**
     * Kotlin gives a parameter wildcards that its field lacks, as in {@code List<? extends Rule>}. They are ignored
     * unless the field is a collection that recovery can refill, because journals may contain its state.
     */
    private boolean hasParameter(ExecutableElement constructor, VariableElement field, TypeUse type) {
        boolean ignoresArguments = KotlinClass.isKotlin(actor)
                && (Declarations.visibility(field) == Visibility.PRIVATE || !JdkTypes.isCollection(type.name()));
        UnaryOperator<TypeName> compared = ignoresArguments ? TypeNames::erased : UnaryOperator.identity();
        return constructor.getParameters().stream()
                .anyMatch(each -> each.getSimpleName().contentEquals(field.getSimpleName())
                        && compared.apply(types.read(each.asType(), each).name())
                                .equals(compared.apply(type.name())));
    }
}
