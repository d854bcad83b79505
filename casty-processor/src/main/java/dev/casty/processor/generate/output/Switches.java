package dev.casty.processor.generate.output;

import com.palantir.javapoet.CodeBlock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Writes the switches that look up a message or a field by its number. */
public final class Switches {
    private Switches() {}

    // return switch (field) {
    //     case 0, 2 -> true;
    //     default -> false;
    // };
    public static CodeBlock returnSwitch(
            String selector, CodeBlock.Builder cases, String otherwise, Object... arguments) {
        var last = CodeBlock.of(otherwise, arguments);
        return CodeBlock.of("return switch ($L) {\n$>$Ldefault -> $L;\n$<};\n", selector, cases.build(), last);
    }

    /** Groups the indexes of the items that have a case by their result, in the order of the first occurrences. */
    public static <T, R> Map<R, List<Integer>> numbersByResult(
            List<T> items, Predicate<T> hasCase, Function<T, R> result) {
        var numbers = new LinkedHashMap<R, List<Integer>>();
        for (int number = 0; number < items.size(); number++) {
            var item = items.get(number);
            if (hasCase.test(item)) {
                numbers.computeIfAbsent(result.apply(item), _ -> new ArrayList<>())
                        .add(number);
            }
        }
        return numbers;
    }

    /** Returns one case for each distinct result, labeled with the indexes of its items. */
    public static <T> CodeBlock.Builder cases(List<T> items, Predicate<T> hasCase, Function<T, CodeBlock> result) {
        var cases = CodeBlock.builder();
        numbersByResult(items, hasCase, result)
                .forEach((value, numbers) -> cases.addStatement("case $L -> $L", labels(numbers), value));
        return cases;
    }

    public static String labels(List<Integer> numbers) {
        return numbers.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
