package dev.casty.processor.generate.output;

import com.palantir.javapoet.CodeBlock;
import dev.casty.processor.model.type.TypeShape.Constant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * Writes the stable names of an enum's constants in the order of {@code values()}. That order is taken at run time,
 * because ECJ sorts the constants by name when it reads them from a class file.
 */
public final class EnumNames {
    private EnumNames() {}

    // Arrays.stream(Color.values())
    //         .map(each -> switch (each.name()) { case "RED" -> "r"; default -> each.name(); })
    //         .toArray(String[]::new)
    public static CodeBlock of(CodeBlock type, List<Constant> constants) {
        var cases = constants.stream()
                .filter(each -> !each.name().equals(each.stableName()))
                .sorted(Comparator.comparing(Constant::name))
                .map(each -> CodeBlock.of("case $S -> $S; ", each.name(), each.stableName()))
                .collect(CodeBlock.joining(""));
        var name = cases.isEmpty()
                ? CodeBlock.of("each.name()")
                : CodeBlock.of("switch (each.name()) { $Ldefault -> each.name(); }", cases);
        return CodeBlock.of(
                "$T.stream($L.values())$Z.map(each -> $L)$Z.toArray($T[]::new)",
                Arrays.class,
                type,
                name,
                String.class);
    }
}
