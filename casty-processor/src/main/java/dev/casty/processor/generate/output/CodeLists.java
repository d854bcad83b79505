package dev.casty.processor.generate.output;

import com.palantir.javapoet.CodeBlock;
import java.util.Collection;
import java.util.function.Function;

/** Writes the lists in generated code, such as the arguments of a call. */
public final class CodeLists {
    private CodeLists() {}

    public static <T> CodeBlock commaSeparated(Collection<T> items, Function<T, CodeBlock> code) {
        return items.stream().map(code).collect(CodeBlock.joining(", "));
    }
}
