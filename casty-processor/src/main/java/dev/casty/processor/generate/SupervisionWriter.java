package dev.casty.processor.generate;

import com.palantir.javapoet.CodeBlock;
import dev.casty.processor.generate.output.RuntimeTypes;
import dev.casty.processor.model.SupervisionModel.DurationText;
import dev.casty.processor.model.SupervisionModel.Supervised;
import java.util.Locale;

/** Generates the expression that builds a {@code Supervision} from a {@code @Supervised} annotation. */
final class SupervisionWriter {
    private SupervisionWriter() {}

    // Supervision.restart()
    //         .maxRestarts(3)
    //         .within(Duration.ofSeconds(60))
    //         .backoff(Duration.ofMillis(50), Duration.ofSeconds(10), 2.0)
    //         .jitter(0.2)
    //         .children(MultiChildStrategy.ONE_FOR_ALL)
    static CodeBlock write(Supervised supervised) {
        var code = CodeBlock.builder()
                .add(
                        "$T.$L()$>$>",
                        RuntimeTypes.SUPERVISION,
                        supervised.strategy().toLowerCase(Locale.ROOT))
                .add("\n.maxRestarts($L)", supervised.maxRestarts().value())
                .add("\n.within($L)", duration(supervised.within().value()));
        if (!supervised.max().value().duration().isZero()) {
            code.add(
                            "\n.backoff($L, $L, $L)",
                            duration(supervised.initial().value()),
                            duration(supervised.max().value()),
                            supervised.multiplier().value())
                    .add("\n.jitter($L)", supervised.jitter().value());
        }
        if (!supervised.children().equals("ONE_FOR_ONE")) {
            code.add("\n.children($T.$L)", RuntimeTypes.CHILD_STRATEGY, supervised.children());
        }
        return code.add("$<$<").build();
    }

    // Duration.ofSeconds(60)
    static CodeBlock duration(DurationText span) {
        var duration = span.duration();
        return duration.toMillisPart() == 0
                ? CodeBlock.of("$T.ofSeconds($L)", RuntimeTypes.DURATION, literal(duration.toSeconds()))
                : CodeBlock.of("$T.ofMillis($L)", RuntimeTypes.DURATION, literal(duration.toMillis()));
    }

    private static String literal(long number) {
        return number > Integer.MAX_VALUE ? number + "L" : Long.toString(number);
    }
}
