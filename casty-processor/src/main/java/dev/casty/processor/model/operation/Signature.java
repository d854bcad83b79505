package dev.casty.processor.model.operation;

import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.declaration.TypeNames;
import java.util.List;
import java.util.stream.Collectors;

/** The name of a method and the erasures of its parameters' types, which no other method of a class can have. */
public record Signature(String name, List<TypeName> parameters) {
    public static Signature of(String name, List<? extends TypeName> parameters) {
        return new Signature(name, parameters.stream().map(TypeNames::erased).toList());
    }

    /** Returns a text such as {@code find(String)}. */
    public String label() {
        return name + parameters.stream().map(TypeNames::of).collect(Collectors.joining(", ", "(", ")"));
    }
}
