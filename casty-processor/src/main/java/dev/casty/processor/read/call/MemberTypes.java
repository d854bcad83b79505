package dev.casty.processor.read.call;

import dev.casty.processor.read.call.SourceType.ArrayOf;
import dev.casty.processor.read.call.SourceType.Declared;
import dev.casty.processor.read.call.SourceType.Other;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.TypeVariable;
import javax.lang.model.util.ElementFilter;

/** Determines the types of the members of a class. Overloads are told apart only by their number of parameters. */
record MemberTypes(SourceTypes types) {
    /** A method, with the values of its class's type parameters. */
    private record Method(ExecutableElement element, Map<Element, SourceType> bindings) {}

    /** Returns the type of a field, or a member class. */
    SourceType field(Declared receiver, String name) {
        for (var holder : hierarchy(receiver)) {
            for (var each : holder.element().getEnclosedElements()) {
                if (each.getSimpleName().contentEquals(name) && each instanceof TypeElement nested) {
                    return types.ofClass(nested, List.of());
                } else if (each.getSimpleName().contentEquals(name)
                        && each.getKind().isField()) {
                    return types.of(each.asType(), each, bindings(holder));
                }
            }
        }
        return Other.UNKNOWN;
    }

    /** Returns the result of a call. {@code arguments} returns the type of an argument. */
    SourceType result(Declared receiver, String name, int arity, IntFunction<SourceType> arguments) {
        return agreed(methods(receiver, name, arity)
                .map(each ->
                        types.of(each.element().getReturnType(), each.element(), inferred(each, arity, arguments))));
    }

    /** Returns the type of a parameter of the lambda that is the argument at {@code position} of a call. */
    SourceType lambdaParameter(Declared receiver, String name, int arity, int position, int parameter) {
        return agreed(methods(receiver, name, arity)
                .map(each -> types.of(parameterType(each.element(), position), each.element(), each.bindings()))
                .map(each -> each instanceof Declared function ? parameterOf(function, parameter) : Other.UNKNOWN));
    }

    /** A functional interface may also declare {@code equals}, as {@code Comparator} does. */
    private SourceType parameterOf(Declared function, int parameter) {
        return agreed(hierarchy(function).stream()
                .flatMap(MemberTypes::methodsOf)
                .filter(each -> each.element().getModifiers().contains(Modifier.ABSTRACT)
                        && !each.element().getSimpleName().contentEquals("equals")
                        && parameter < each.element().getParameters().size())
                .map(each -> types.of(parameterType(each.element(), parameter), each.element(), each.bindings())));
    }

    /** A primitive is left out, because no method can be called on it. */
    private static SourceType agreed(Stream<SourceType> alternatives) {
        var all = alternatives.distinct().toList();
        var objects = all.stream().filter(each -> each != Other.PLAIN).toList();
        if (objects.isEmpty()) {
            return all.isEmpty() ? Other.UNKNOWN : Other.PLAIN;
        }
        return objects.size() == 1 ? objects.getFirst() : Other.UNKNOWN;
    }

    /** An override hides the methods of supertypes that have the same parameters, and may have a narrower result. */
    private Stream<Method> methods(Declared receiver, String name, int arity) {
        var found = new ArrayList<Method>();
        var elements = types.compilation().elements();
        hierarchy(receiver).stream()
                .flatMap(MemberTypes::methodsOf)
                .filter(each -> each.element().getSimpleName().contentEquals(name) && takes(each.element(), arity))
                .forEach(next -> {
                    if (found.stream()
                            .noneMatch(
                                    each -> elements.overrides(each.element(), next.element(), receiver.element()))) {
                        found.add(next);
                    }
                });
        return found.stream();
    }

    private static Stream<Method> methodsOf(Declared holder) {
        var bindings = bindings(holder);
        return ElementFilter.methodsIn(holder.element().getEnclosedElements()).stream()
                .map(each -> new Method(each, bindings));
    }

    private static boolean takes(ExecutableElement method, int arity) {
        int declared = method.getParameters().size();
        return method.isVarArgs() ? arity >= declared - 1 : arity == declared;
    }

    private static TypeMirror parameterType(ExecutableElement method, int position) {
        int last = method.getParameters().size() - 1;
        var type = method.getParameters().get(Math.min(position, last)).asType();
        return method.isVarArgs() && position >= last && type.getKind() == TypeKind.ARRAY
                ? ((ArrayType) type).getComponentType()
                : type;
    }

    /** Infers only a type parameter that is itself the type of a parameter, as in {@code deliverTo} or {@code List.of}. */
    private static Map<Element, SourceType> inferred(Method method, int arity, IntFunction<SourceType> arguments) {
        var bindings = new HashMap<>(method.bindings());
        for (int at = 0; at < arity; at++) {
            var type = parameterType(method.element(), at);
            if (type.getKind() == TypeKind.TYPEVAR
                    && method.element().getTypeParameters().contains(((TypeVariable) type).asElement())) {
                var argument = arguments.apply(at);
                bindings.merge(
                        ((TypeVariable) type).asElement(),
                        method.element().isVarArgs() && argument instanceof ArrayOf(var component)
                                ? component
                                : argument,
                        (one, other) -> one.equals(other) ? one : Other.UNKNOWN);
            }
        }
        return bindings;
    }

    /** Returns the type of the variable of a loop over an array or an {@code Iterable}. */
    SourceType element(SourceType container) {
        return switch (container) {
            case ArrayOf(var component) -> component;
            case Declared iterable
            when result(iterable, "iterator", 0, _ -> Other.UNKNOWN) instanceof Declared iterator ->
                result(iterator, "next", 0, _ -> Other.UNKNOWN);
            default -> Other.UNKNOWN;
        };
    }

    /** Returns a class, followed by its supertypes with their type arguments. */
    private List<Declared> hierarchy(Declared type) {
        types.compilation().recordInput(type.element());
        var classes = new ArrayList<>(List.of(type));
        for (int at = 0; at < classes.size(); at++) {
            var subtype = classes.get(at);
            for (var each : supertypesOf(subtype.element())) {
                if (types.of(each, subtype.element(), bindings(subtype)) instanceof Declared next
                        && classes.stream().noneMatch(known -> known.element().equals(next.element()))) {
                    classes.add(next);
                }
            }
        }
        return classes;
    }

    static List<TypeMirror> supertypesOf(TypeElement type) {
        return Stream.concat(Stream.of(type.getSuperclass()), type.getInterfaces().stream())
                .toList();
    }

    private static Map<Element, SourceType> bindings(Declared type) {
        var bindings = new HashMap<Element, SourceType>();
        var parameters = type.element().getTypeParameters();
        for (int at = 0; at < parameters.size(); at++) {
            bindings.put(parameters.get(at), type.argument(at));
        }
        return bindings;
    }
}
