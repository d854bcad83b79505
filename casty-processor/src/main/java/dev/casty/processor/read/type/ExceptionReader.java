package dev.casty.processor.read.type;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.ExceptionModel;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.Declarations;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.SealedTypes;
import dev.casty.processor.read.element.StableNames;
import dev.casty.processor.read.element.TypeHierarchy;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

/**
 * Finds the exceptions that an actor may throw: those that its methods declare, those that its source file throws, and
 * those with a custom codec. It skips the JDK's and Casty's exceptions, which the runtime handles.
 */
public final class ExceptionReader {
    private static final Set<String> OWN_PACKAGES =
            Set.of("dev.casty", "dev.casty.cluster", "dev.casty.codec", "dev.casty.journal");

    private final Compilation compilation;
    private final TypeReader types;
    private final TypeTableReader table;
    private final TypeElement actor;

    public ExceptionReader(Compilation compilation, TypeReader types, TypeTableReader table, TypeElement actor) {
        this.compilation = compilation;
        this.types = types;
        this.table = table;
        this.actor = actor;
    }

    /** Returns the exceptions sorted by name, and adds the types of their fields to the type table. */
    public List<ExceptionModel> read(TypeHierarchy hierarchy, List<TypeElement> behaviors) {
        var found = new LinkedHashSet<TypeElement>();
        hierarchy.classes().forEach(each -> found.addAll(declared(each)));
        behaviors.forEach(
                behavior -> TypeHierarchy.of(behavior).classes().forEach(each -> found.addAll(declared(each))));
        found.addAll(
                new ThrowStatements(compilation.elements(), compilation.names().sourceFiles()).in(actor));
        found.addAll(KotlinExceptions.of(compilation, actor));
        Stream.<Element>iterate(actor, each -> each != null, Element::getEnclosingElement)
                .forEach(each -> found.addAll(encoded(each)));
        return found.stream()
                .flatMap(each -> SealedTypes.expand(each).leaves().stream())
                .distinct()
                .filter(this::isUserDefined)
                .sorted(Comparator.comparing(Compilation::qualifiedName))
                .flatMap(each -> model(each).stream())
                .toList();
    }

    private List<TypeElement> declared(TypeElement type) {
        return ElementFilter.methodsIn(type.getEnclosedElements()).stream()
                .flatMap(each -> each.getThrownTypes().stream())
                .flatMap(each -> compilation.classOf(each).stream())
                .toList();
    }

    /** Returns the types for which an element's {@code @EncodedBy} lists codecs. */
    private List<TypeElement> encoded(Element where) {
        return Annotations.find(where, KnownTypes.ENCODED_BY).stream()
                .flatMap(each -> Annotations.values(each, "value").stream())
                .flatMap(each -> each.getValue() instanceof TypeMirror codec
                        ? compilation.argument(codec, KnownTypes.CODEC).stream()
                        : Stream.empty())
                .flatMap(each -> compilation.classOf(each).stream())
                .toList();
    }

    private boolean isUserDefined(TypeElement type) {
        return isUserDefined(ClassName.get(type).packageName())
                && !SealedTypes.isAbstract(type)
                && !Declarations.isInner(type)
                && TypeHierarchy.of(type).contains(KnownTypes.THROWABLE)
                && compilation.isTypeVisible(type, actor);
    }

    static boolean isUserDefined(String packageName) {
        return !packageName.startsWith("java.")
                && !packageName.startsWith("javax.")
                && !OWN_PACKAGES.contains(packageName);
    }

    private Optional<ExceptionModel> model(TypeElement type) {
        var name = ClassName.get(type);
        var stableName = StableNames.of(type, name.reflectionName());
        if (table.hasCodec(type, actor)) {
            table.add(type.asType(), actor);
            return Optional.of(new ExceptionModel(name, stableName, List.of()));
        }
        return ExceptionParts.of(compilation, actor, type).map(parts -> {
            types.recordUse(type);
            types.recordUse(parts.constructor());
            parts.used().forEach(each -> {
                types.recordUse(each);
                table.add(ExceptionParts.typeOf(each), each);
            });
            return new ExceptionModel(name, stableName, parts.arguments());
        });
    }
}
