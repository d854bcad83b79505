package dev.casty.processor.generate.output;

import com.palantir.javapoet.CodeBlock;
import com.palantir.javapoet.MethodSpec;
import java.util.Collection;
import java.util.function.Function;

/** Writes the lists in generated code, such as the arguments of a call. */
public final class CodeLists {
    private CodeLists() {}

    public static <T> CodeBlock commaSeparated(Collection<T> items, Function<T, CodeBlock> code) {
        return items.stream().map(code).collect(CodeBlock.joining(", "));
    }

    /** Opens a branch of an if-else chain, counted from 0. The condition includes its {@code if}. */
    public static void beginBranch(MethodSpec.Builder method, int number, CodeBlock condition) {
        if (number == 0) {
            method.beginControlFlow("$L", condition);
        } else {
            method.nextControlFlow("else $L", condition);
        }
    }

    /** Returns a string literal for each item with a leading comma, to continue an argument list. */
    public static <T> CodeBlock moreStrings(Collection<T> items, Function<T, String> text) {
        return items.stream()
                .map(each -> CodeBlock.of(", $S", text.apply(each)))
                .collect(CodeBlock.joining(""));
    }
}
