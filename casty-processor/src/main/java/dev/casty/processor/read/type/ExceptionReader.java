package dev.casty.processor.read.type;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.ExceptionModel;
import dev.casty.processor.model.ExceptionModel.Refusal;
import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.Declarations;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.SealedTypes;
import dev.casty.processor.read.element.StableNames;
import dev.casty.processor.read.element.TypeHierarchy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

/**
 * Finds the exceptions that an actor may throw: its refusals, those that its methods declare, those that its code can
 * reach, and those with a custom codec. Unless they are refusals, it skips the JDK's and Casty's exceptions, which the
 * runtime handles.
 */
public record ExceptionReader(Compilation compilation, TypeReader types, TypeTableReader table, TypeElement actor) {
    private static final Set<String> OWN_PACKAGES =
            Set.of("dev.casty", "dev.casty.cluster", "dev.casty.codec", "dev.casty.journal");

    private static final ClassName UNCHECKED = ClassName.get(RuntimeException.class);

    /** The failures of the runtime, which must reach supervision or the caller as they are. */
    private static final List<ClassName> OWN_FAILURES = List.of(
            ClassName.get("dev.casty", "AskException"),
            ClassName.get("dev.casty", "StateException"),
            ClassName.get("dev.casty.codec", "CodecException"),
            ClassName.get("dev.casty.journal", "JournalException"));

    /** Returns the entries of {@code @Actor(refusals = ...)}. */
    public List<Refusal> refusals() {
        var refusals = new ArrayList<Refusal>();
        forEachRefusal((type, origin) -> {
            types.recordUse(type);
            var classes = concreteClasses(type).map(ClassName::get).toList();
            refusals.add(new Refusal(ClassName.get(type), origin, kindOf(type), classes));
        });
        return refusals;
    }

    private void forEachRefusal(BiConsumer<TypeElement, Origin> action) {
        Annotations.find(actor, KnownTypes.ACTOR).ifPresent(annotation -> {
            for (var value : Annotations.values(annotation, "refusals")) {
                var type = compilation.classIn(value);
                type.ifPresentOrElse(
                        each -> action.accept(each, Origin.of(actor, annotation, value)), types::markUnresolved);
            }
        });
    }

    private Refusal.Kind kindOf(TypeElement type) {
        var hierarchy = TypeHierarchy.of(type);
        if (!hierarchy.contains(UNCHECKED)) {
            return Refusal.Kind.CHECKED;
        } else if (ClassName.get(type).equals(UNCHECKED)
                || OWN_FAILURES.stream().anyMatch(hierarchy::contains)) {
            return Refusal.Kind.TOO_GENERAL;
        }
        return compilation.isTypeVisible(type, actor) ? Refusal.Kind.VALID : Refusal.Kind.HIDDEN;
    }

    static Stream<TypeElement> concreteClasses(TypeElement type) {
        return SealedTypes.expand(type).leaves().stream().filter(each -> !SealedTypes.isAbstract(each));
    }

    /** Returns the exceptions sorted by name, and adds the types of their fields to the type table. */
    public List<ExceptionModel> read(TypeHierarchy hierarchy, List<TypeElement> behaviors) {
        var found = new LinkedHashSet<TypeElement>();
        hierarchy.classes().forEach(each -> found.addAll(declared(compilation, each)));
        behaviors.forEach(behavior ->
                TypeHierarchy.of(behavior).classes().forEach(each -> found.addAll(declared(compilation, each))));
        found.addAll(
                new ThrowStatements(compilation.elements(), compilation.names().sourceFiles()).in(actor));
        found.addAll(KotlinExceptions.of(compilation, actor));
        Declarations.withEnclosing(actor).forEach(each -> found.addAll(encoded(each)));
        found.addAll(ReachableExceptions.of(compilation, actor));
        var refusals = new LinkedHashSet<TypeElement>();
        forEachRefusal((type, origin) -> concreteClasses(type).forEach(refusals::add));
        var userDefined = found.stream()
                .flatMap(ExceptionReader::concreteClasses)
                .filter(each -> isUserDefined(ClassName.get(each).packageName()));
        return Stream.concat(refusals.stream(), userDefined)
                .distinct()
                .filter(this::canBeCreated)
                .sorted(Comparator.comparing(Compilation::qualifiedName))
                .flatMap(each -> model(each).stream())
                .toList();
    }

    static List<TypeElement> declared(Compilation compilation, TypeElement type) {
        return ElementFilter.methodsIn(type.getEnclosedElements()).stream()
                .flatMap(each -> each.getThrownTypes().stream())
                .flatMap(each -> compilation.classOf(each).stream())
                .toList();
    }

    /** Returns the types for which an element's {@code @EncodedBy} lists codecs. */
    private List<TypeElement> encoded(Element where) {
        return Annotations.find(where, KnownTypes.ENCODED_BY).stream()
                .flatMap(each -> Annotations.values(each, "value", TypeMirror.class))
                .flatMap(codec -> compilation.argument(codec, KnownTypes.CODEC).stream())
                .flatMap(each -> compilation.classOf(each).stream())
                .toList();
    }

    private boolean canBeCreated(TypeElement type) {
        return !Declarations.isInner(type)
                && TypeHierarchy.of(type).contains(KnownTypes.THROWABLE)
                && compilation.isTypeVisible(type, actor);
    }

    static boolean isUserDefined(String packageName) {
        return !packageName.startsWith("java.")
                && !packageName.startsWith("javax.")
                && !OWN_PACKAGES.contains(packageName);
    }

    private Optional<ExceptionModel> model(TypeElement type) {
        compilation.recordInput(type);
        var name = ClassName.get(type);
        var stableName = StableNames.ofClass(type);
        if (table.hasCodec(type, actor)) {
            table.add(type.asType(), actor);
            return Optional.of(new ExceptionModel(name, stableName, List.of()));
        }
        return ExceptionParts.of(compilation, actor, type).map(parts -> {
            types.recordUse(type);
            types.recordUse(parts.constructor());
            // The message has no field, and the actor may use no other string.
            table.add(compilation.elements().getTypeElement("java.lang.String").asType(), actor);
            parts.used().forEach(each -> {
                types.recordUse(each);
                table.add(ExceptionParts.typeOf(each), each);
            });
            return new ExceptionModel(name, stableName, parts.arguments());
        });
    }
}
