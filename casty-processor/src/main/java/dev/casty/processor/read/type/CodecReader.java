package dev.casty.processor.read.type;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.type.TypeShape.Custom;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.Declarations;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.SealedTypes;
import dev.casty.processor.read.element.StableNames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

/** Reads {@code @EncodedBy} annotations to find the custom codec that applies to a use of a type. */
final class CodecReader {
    private final Compilation compilation;
    private final TypeReader types;
    private final TypeElement owner;
    private final Map<Element, List<Named>> byElement = new HashMap<>();

    /** A codec listed in an annotation, and the type that it serializes. */
    private record Named(TypeName type, Custom codec) {}

    CodecReader(Compilation compilation, TypeReader types, TypeElement owner) {
        this.compilation = compilation;
        this.types = types;
        this.owner = owner;
    }

    /** Looks for a codec on the type's own class, then on {@code where} and its enclosing elements. */
    Optional<Custom> of(TypeName type, Optional<TypeElement> element, Element where) {
        return Stream.concat(element.stream(), Declarations.withEnclosing(where))
                .flatMap(each -> byElement.computeIfAbsent(each, this::named).stream())
                .filter(each -> each.type().equals(type))
                .map(Named::codec)
                .findFirst();
    }

    private List<Named> named(Element element) {
        return Annotations.find(element, KnownTypes.ENCODED_BY).stream()
                .flatMap(each -> Annotations.values(each, "value", TypeMirror.class))
                .flatMap(type -> named(type, element))
                .toList();
    }

    private Stream<Named> named(TypeMirror type, Element where) {
        var codec = compilation.classOf(type);
        if (codec.isEmpty()) {
            types.markUnresolved();
            return Stream.empty();
        }
        return compilation.argument(codec.get().asType(), KnownTypes.CODEC).stream()
                .map(each -> new Named(types.read(each, where).name(), custom(codec.get())));
    }

    private Custom custom(TypeElement codec) {
        return new Custom(ClassName.get(codec), StableNames.ofClass(codec), problem(codec));
    }

    private String problem(TypeElement codec) {
        if (SealedTypes.isAbstract(codec)) {
            return "it is abstract";
        }
        if (!codec.getTypeParameters().isEmpty()) {
            return "it has type parameters";
        }
        if (Declarations.isInner(codec)) {
            return "it is inner: make it static";
        }
        if (!compilation.isTypeVisible(codec, owner)) {
            return "it cannot be seen from the package of " + owner.getSimpleName();
        }
        return ElementFilter.constructorsIn(codec.getEnclosedElements()).stream()
                        .anyMatch(this::isCallable)
                ? ""
                : "it has no constructor without parameters that can be called from the package of "
                        + owner.getSimpleName();
    }

    private boolean isCallable(ExecutableElement constructor) {
        return constructor.getParameters().isEmpty() && compilation.isMemberVisible(constructor, owner);
    }
}
