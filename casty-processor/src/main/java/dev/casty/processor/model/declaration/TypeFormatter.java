package dev.casty.processor.model.declaration;

import com.palantir.javapoet.ArrayTypeName;
import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.WildcardTypeName;
import java.util.List;
import java.util.stream.Collectors;

/** Formats type names relative to a class, omitting the enclosing classes that the type shares with that class. */
public record TypeFormatter(ClassName scope) {
    /** Returns the type for use in a message, without packages: {@code Message.AddItem}. */
    public String label(TypeName type) {
        return format(type, false);
    }

    /** Returns the type as source code that compiles without imports. */
    public String code(TypeName type) {
        return format(type, true);
    }

    private String format(TypeName type, boolean qualified) {
        if (type instanceof ClassName name) {
            return format(name, qualified);
        }
        if (type instanceof ParameterizedTypeName generic) {
            return generic.typeArguments().stream()
                    .map(argument -> format(argument, qualified))
                    .collect(Collectors.joining(", ", format(generic.rawType(), qualified) + "<", ">"));
        }
        if (type instanceof ArrayTypeName array) {
            return format(array.componentType(), qualified) + "[]";
        }
        return type instanceof WildcardTypeName wildcard ? format(wildcard, qualified) : type.toString();
    }

    private String format(WildcardTypeName wildcard, boolean qualified) {
        if (!wildcard.lowerBounds().isEmpty()) {
            return "? super " + format(wildcard.lowerBounds().get(0), qualified);
        }
        var upper = wildcard.upperBounds().get(0);
        return upper.equals(ClassName.OBJECT) ? "?" : "? extends " + format(upper, qualified);
    }

    private String format(ClassName name, boolean qualified) {
        var samePackage = name.packageName().equals(scope.packageName());
        if (!samePackage) {
            return qualified && !name.packageName().equals("java.lang")
                    ? name.canonicalName()
                    : String.join(".", name.simpleNames());
        }
        return String.join(".", withoutCommon(name.simpleNames()));
    }

    private List<String> withoutCommon(List<String> names) {
        var scopeNames = scope.simpleNames();
        int common = 0;
        while (common < Math.min(scopeNames.size(), names.size() - 1)
                && scopeNames.get(common).equals(names.get(common))) {
            common++;
        }
        return names.subList(common, names.size());
    }
}
