package dev.casty.processor.read.saga;

import dev.casty.processor.model.SagaModel;
import dev.casty.processor.read.element.NameScope;
import dev.casty.processor.read.source.SourceMember;
import dev.casty.processor.read.source.Tokens;
import java.util.HexFormat;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.lang.model.element.VariableElement;

/** Summarizes the source of a {@code when} method, so that the schema check can notice a change. */
public final class ConditionReader {
    private ConditionReader() {}

    public static SagaModel.ConditionCode read(SagaSource source, String method) {
        var tokens = source.calledFrom(method).stream()
                .map(SourceMember::body)
                .flatMap(body -> withConstants(body, source.scope()))
                .toList();
        return new SagaModel.ConditionCode(
                tokens.isEmpty() ? "" : HexFormat.of().toHexDigits(tokens.hashCode()), tokens.contains("completed"));
    }

    /** Replaces the name of each constant by its value. */
    private static Stream<String> withConstants(Tokens body, NameScope scope) {
        return IntStream.range(0, body.size())
                .mapToObj(at -> Optional.of(at)
                        .filter(body::isWord)
                        .flatMap(word -> scope.resolve(body, word))
                        .map(each -> each.element() instanceof VariableElement field ? field.getConstantValue() : null)
                        .map(String::valueOf)
                        .orElse(body.at(at)));
    }
}
