package dev.casty.processor.read.handler;

import static java.util.Objects.requireNonNull;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.declaration.MessageKind;
import dev.casty.processor.model.declaration.Method;
import dev.casty.processor.model.declaration.Parameter;
import dev.casty.processor.model.declaration.Parameter.Role;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.Declarations;
import dev.casty.processor.read.element.GeneratedNames;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.Members;
import dev.casty.processor.read.element.TypeHierarchy;
import dev.casty.processor.read.type.TypeReader;
import dev.casty.processor.read.type.TypeUse;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.ExecutableType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

/**
 * Reads methods as members of one class, substituting the type arguments that it gives its supertypes.
 *
 * @param context the generated context class of the actor that {@code type} belongs to
 */
public record MethodReader(Compilation compilation, TypeReader types, TypeElement type, ClassName context) {

    public ExecutableType typeOf(ExecutableElement method) {
        var member = compilation.types().asMemberOf((DeclaredType) type.asType(), method);
        return (ExecutableType) member;
    }

    /** Reads a method. {@code role} classifies each parameter that is not a context. */
    public Method read(ExecutableElement method, Function<TypeName, Role> role) {
        return read(method, role, false);
    }

    /** Reads a method. If it supports injection, {@code @Provided} takes precedence over a parameter's type. */
    public Method read(ExecutableElement method, Function<TypeName, Role> role, boolean supportsInjection) {
        var seen = typeOf(method);
        var parameters = new ArrayList<Parameter>();
        var resolved = true;
        for (int i = 0; i < method.getParameters().size(); i++) {
            var declared = method.getParameters().get(i);
            var mirror = seen.getParameterTypes().get(i);
            var use = types.read(mirror, declared);
            boolean isProvided = supportsInjection && Annotations.has(declared, KnownTypes.PROVIDED);
            parameters.add(new Parameter(
                    declared.getSimpleName().toString(),
                    use.name(),
                    isProvided ? Role.PROVIDED : role(mirror, use, role),
                    kind(mirror, use),
                    types.origin(declared)));
            resolved &= use.resolved();
        }
        var returned = types.read(seen.getReturnType(), method);
        var declaredIn = (TypeElement) requireNonNull(method.getEnclosingElement(), "the class of a method");
        types.recordUse(method);
        return new Method(
                method.getSimpleName().toString(),
                ClassName.get(declaredIn),
                !declaredIn.equals(type),
                Declarations.visibility(method),
                compilation.isMemberVisible(method, type),
                method.getModifiers().contains(Modifier.STATIC),
                method.getTypeParameters().stream()
                        .map(each -> each.getSimpleName().toString())
                        .toList(),
                parameters,
                returned.name(),
                resolved && returned.resolved(),
                types.origin(method));
    }

    /** Reads the methods with an annotation. Their parameters, apart from contexts, are plain arguments. */
    public List<Method> readAll(List<Members.Member> members, ClassName annotation) {
        return Members.annotated(members, annotation)
                .map(each -> read(each.method(), erased -> Role.ARGUMENT))
                .toList();
    }

    private Role role(TypeMirror mirror, TypeUse use, Function<TypeName, Role> role) {
        var erased = TypeNames.erased(use.name());
        var isContext = erased.equals(context) || erased.equals(KnownTypes.ACTOR_CONTEXT);
        return isContext ? Role.CONTEXT : isForeignContext(mirror, use) ? Role.FOREIGN_CONTEXT : role.apply(erased);
    }

    private boolean isForeignContext(TypeMirror mirror, TypeUse use) {
        var known = compilation.classOf(mirror);
        if (known.isPresent()) {
            return TypeHierarchy.of(known.get()).contains(KnownTypes.GENERATED_CONTEXT);
        }
        return use.name() instanceof ClassName name
                && compilation.names().entries(name).stream()
                        .anyMatch(each -> each.role() == GeneratedNames.Role.CONTEXT);
    }

    /** Classifies a type as a message. A ref that is yet to be generated can't be one. */
    public MessageKind kind(TypeMirror type, TypeUse use) {
        if (!use.resolved()) {
            return MessageKind.UNRESOLVED;
        }
        if (type.getKind().isPrimitive()) {
            return MessageKind.PRIMITIVE;
        }
        return type.getKind() == TypeKind.ARRAY
                ? MessageKind.ARRAY
                : compilation.classOf(type).map(MethodReader::kind).orElse(MessageKind.OTHER);
    }

    private static MessageKind kind(TypeElement type) {
        if (type.getQualifiedName().contentEquals("java.lang.Object")) {
            return MessageKind.OBJECT;
        }
        if (TypeHierarchy.isSealed(type)) {
            return MessageKind.SEALED;
        }
        return type.getKind().isInterface() ? MessageKind.INTERFACE : MessageKind.CLASS;
    }
}
