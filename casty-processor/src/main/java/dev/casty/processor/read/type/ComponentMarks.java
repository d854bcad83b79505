package dev.casty.processor.read.type;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.type.TypeShape;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.KnownTypes;
import java.util.Objects;
import javax.lang.model.element.Element;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;

/** Reads the annotations that change how a component of a record or a Kotlin data class is written. */
final class ComponentMarks {
    private static final ClassName REQUIRED = KnownTypes.annotation("Required");

    private ComponentMarks() {}

    static TypeShape.Component of(Element declaration, String name, String stableName, TypeName type) {
        var owner = Objects.requireNonNull(declaration.getEnclosingElement(), "owner");
        boolean isSensitive = Annotations.has(declaration, KnownTypes.SENSITIVE)
                || Annotations.has(owner, KnownTypes.SENSITIVE)
                || mentionsSensitive(declaration.asType());
        return new TypeShape.Component(name, stableName, type, isSensitive, Annotations.has(declaration, REQUIRED));
    }

    private static boolean mentionsSensitive(TypeMirror type) {
        return switch (type.getKind()) {
            case DECLARED ->
                Annotations.has(((DeclaredType) type).asElement(), KnownTypes.SENSITIVE)
                        || ((DeclaredType) type)
                                .getTypeArguments().stream().anyMatch(ComponentMarks::mentionsSensitive);
            case ARRAY -> mentionsSensitive(((ArrayType) type).getComponentType());
            default -> false;
        };
    }
}
