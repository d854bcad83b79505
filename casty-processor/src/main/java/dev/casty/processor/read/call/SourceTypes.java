package dev.casty.processor.read.call;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.read.call.SourceType.ArrayOf;
import dev.casty.processor.read.call.SourceType.Declared;
import dev.casty.processor.read.call.SourceType.Form;
import dev.casty.processor.read.call.SourceType.OperationRecord;
import dev.casty.processor.read.call.SourceType.Other;
import dev.casty.processor.read.call.SourceType.Ref;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.Declarations;
import dev.casty.processor.read.element.GeneratedNames;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.Sagas;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.TypeVariable;
import javax.lang.model.type.WildcardType;

/** Converts the compiler's types, with the same result whether or not the generated classes exist yet. */
record SourceTypes(Compilation compilation) {
    private static final Pattern GENERATED = Pattern.compile("(.+)(Ref|Op|Context)");

    /** Returns the declared type of a field or parameter. */
    SourceType of(Element variable) {
        return of(variable.asType(), variable, Map.of());
    }

    /** {@code user} is the declaration that has the type, and {@code bindings} are the values of type parameters. */
    SourceType of(TypeMirror type, Element user, Map<Element, SourceType> bindings) {
        return switch (type.getKind()) {
            case DECLARED, ERROR -> declared(type, user, bindings);
            case ARRAY -> new ArrayOf(of(((ArrayType) type).getComponentType(), user, bindings));
            case TYPEVAR -> bindings.getOrDefault(((TypeVariable) type).asElement(), Other.UNKNOWN);
            case WILDCARD ->
                Optional.<TypeMirror>ofNullable(((WildcardType) type).getExtendsBound())
                        .or(() -> Optional.ofNullable(((WildcardType) type).getSuperBound()))
                        .map(bound -> of(bound, user, bindings))
                        .orElse(Other.UNKNOWN);
            default -> Other.PLAIN;
        };
    }

    private SourceType declared(TypeMirror type, Element user, Map<Element, SourceType> bindings) {
        var declared = (DeclaredType) type;
        var known = compilation.classOf(type);
        if (known.isEmpty()) {
            return declared.asElement() instanceof TypeElement missing
                    ? unresolved(Compilation.qualifiedName(missing), user)
                    : Other.UNKNOWN;
        }
        return ofClass(
                known.get(),
                declared.getTypeArguments().stream()
                        .map(each -> of(each, user, bindings))
                        .toList());
    }

    SourceType ofClass(TypeElement type, List<SourceType> arguments) {
        if (!Compilation.isGenerated(Declarations.topLevel(type))) {
            return new Declared(type, arguments);
        }
        return generated(ClassName.get(type));
    }

    /** Returns a class of the JDK or of Casty with one type argument. */
    SourceType generic(ClassName type, SourceType argument) {
        return compilation
                .find(type.canonicalName())
                .<SourceType>map(each -> new Declared(each, List.of(argument)))
                .orElse(Other.UNKNOWN);
    }

    /** Resolves a name that the compiler doesn't know, in the file of {@code user}. */
    SourceType unresolved(String name, Element user) {
        var home = Declarations.withEnclosing(user)
                .filter(TypeElement.class::isInstance)
                .map(each -> ClassName.get((TypeElement) each).packageName())
                .findFirst()
                .orElse("");
        if (compilation.names().resolve(name, home, user) instanceof GeneratedNames.Resolved(var entry)) {
            return generated(entry.name());
        }
        int dot = name.lastIndexOf('.');
        return dot < 0 ? Other.UNKNOWN : nested(unresolved(name.substring(0, dot), user), name.substring(dot + 1));
    }

    /** Returns a class that is nested in a generated one. Its name may end with underscores that avoid a conflict. */
    static SourceType nested(SourceType outer, String name) {
        return switch (outer) {
            case OperationRecord(var actor, var _) -> new OperationRecord(actor, name);
            case Ref ref when name.startsWith("OneWay") -> ref.in(Form.ONE_WAY);
            case Ref ref -> ref.in(name.startsWith("Async") ? Form.ASYNC : Form.BLOCKING);
            default -> Other.UNKNOWN;
        };
    }

    private SourceType generated(ClassName type) {
        if (type.enclosingClassName() != null) {
            return nested(generated(type.enclosingClassName()), type.simpleName());
        }
        var name = GENERATED.matcher(type.simpleName());
        if (!name.matches()) {
            return Other.UNKNOWN;
        }
        var actor = actorOf(type.peerClass(name.group(1) + "Dispatch"));
        var ref = actor.<SourceType>map(each -> new Ref(each, Form.BLOCKING)).orElse(Other.UNKNOWN);
        return switch (name.group(2)) {
            case "Ref" -> ref;
            case "Context" -> generic(KnownTypes.ACTOR_CONTEXT, ref);
            default ->
                actor.<SourceType>map(each -> new OperationRecord(each, "")).orElse(Other.UNKNOWN);
        };
    }

    /** A dispatch class names its actor as a type argument. That of a saga is left out, as it may not exist yet. */
    private Optional<TypeElement> actorOf(ClassName dispatch) {
        return compilation.names().entries(dispatch).stream()
                .findFirst()
                .map(entry -> compilation.find(entry.owner().canonicalName()))
                .orElseGet(() -> compilation
                        .find(dispatch.canonicalName())
                        .flatMap(each -> each.getSuperclass() instanceof DeclaredType parent
                                ? parent.getTypeArguments().stream().findFirst()
                                : Optional.empty())
                        .flatMap(compilation::classOf))
                .filter(each -> Annotations.has(each, KnownTypes.ACTOR))
                .filter(each -> Sagas.behind(each).isEmpty());
    }
}
