package dev.casty.processor.read.saga;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.GeneratedNames;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.NameScope;
import dev.casty.processor.read.element.TypeHierarchy;
import dev.casty.processor.read.source.SourceMember;
import dev.casty.processor.read.source.Tokens;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;

/** Determines the ref class of the expression that a saga's method sends a message to. */
record Receivers(Compilation compilation, TypeElement saga, SagaSource source) {
    /** Returns the ref class of an expression; empty if it is uncertain or a union. */
    Optional<ClassName> refOf(SourceMember method, Tokens expression) {
        return typeOf(method.tokens().simplified(), expression, true).flatMap(this::actorRef);
    }

    /** Returns the actor class behind a ref. One from another module is found only if it has no {@code @Prefix}. */
    Optional<TypeElement> actorOf(ClassName ref) {
        return Stream.concat(
                        compilation.names().entries(ref).stream()
                                .map(each -> each.owner().canonicalName()),
                        Stream.of(ref.peerClass(ref.simpleName().replaceFirst("(?<=.)Ref$", ""))
                                .canonicalName()))
                .flatMap(each -> compilation.find(each).stream())
                .findFirst();
    }

    private Optional<String> typeOf(Tokens method, Tokens expression, boolean followsVariables) {
        var code = expression.is(0, "this") ? expression.from(2) : expression;
        var name = code.at(0);
        if (code.is(1, ".") && code.is(3, "(") && code.after(3) == code.size()) {
            return Optional.of(name).filter(each -> Character.isUpperCase(each.charAt(0)));
        } else if (code.is(1, "(") && code.after(1) == code.size()) {
            return only(source.named(name).stream()
                    .map(each -> each.tokens().simplified())
                    .map(each -> typeBefore(each, each.find("(") - 1)));
        } else if (code.size() != 1 || !code.isWord(0) || !followsVariables) {
            return Optional.empty();
        }
        var declared = method.indexesOf(name)
                .filter(at -> expression.size() == 1 && isDeclaration(method, at))
                .mapToObj(at -> method.is(at - 1, "var") && method.is(at + 1, "=")
                        ? typeOf(method, initializer(method.from(at + 2)), false)
                                .orElse("")
                        : typeBefore(method, at))
                .toList();
        return declared.isEmpty() ? fieldType(code) : only(declared.stream());
    }

    /** A parameter of a lambda counts too, because it hides a field. */
    private static boolean isDeclaration(Tokens code, int name) {
        int last = name;
        while (code.is(last + 1, ",") && code.isWord(last + 2)) {
            last += 2;
        }
        return (code.isWord(name - 1) && !code.is(name - 1, "return", "else", "yield"))
                || code.is(code.is(last + 1, ")") ? last + 2 : name + 1, "->");
    }

    /** Returns an empty string for a qualified name, which may differ from the imported class of that name. */
    private static String typeBefore(Tokens code, int name) {
        return code.is(name - 2, ".") ? "" : code.at(name - 1);
    }

    private static Tokens initializer(Tokens rest) {
        return rest.slice(0, rest.find(";"));
    }

    private Optional<String> fieldType(Tokens name) {
        return source.scope()
                .resolve(name, 0)
                .filter(each -> each.element() instanceof VariableElement)
                .map(each -> each.element().asType().toString());
    }

    private static Optional<String> only(Stream<String> types) {
        return Optional.of(types.distinct().toList())
                .filter(each -> each.size() == 1)
                .map(List::getFirst);
    }

    private Optional<ClassName> actorRef(String name) {
        if (!name.endsWith("Ref")) {
            return Optional.empty();
        }
        var existing = source.scope().resolve(Tokens.of(name), 0).map(NameScope.Resolved::element);
        if (existing.orElse(null) instanceof TypeElement type) {
            var hierarchy = TypeHierarchy.of(type);
            return Optional.of(ClassName.get(type))
                    .filter(each -> !each.equals(KnownTypes.GENERATED_REF)
                            && hierarchy.contains(KnownTypes.GENERATED_REF)
                            && !hierarchy.contains(KnownTypes.GENERATED_UNION));
        }
        return compilation.names().resolve(name, ClassName.get(saga).packageName(), saga)
                        instanceof GeneratedNames.Resolved(var entry)
                ? Optional.of(entry.name()).filter(each -> !isUnion(each))
                : Optional.empty();
    }

    private boolean isUnion(ClassName ref) {
        return actorOf(ref)
                .filter(each -> Annotations.has(each, KnownTypes.UNION))
                .isPresent();
    }
}
