package dev.casty.processor.read.flow;

import dev.casty.processor.read.source.Tokens;
import java.util.stream.IntStream;

/** Recognizes what the argument of {@code Stream.collect} does with the stream's elements. */
final class StreamCollectors {
    private StreamCollectors() {}

    /** Returns whether a collector keeps the elements themselves, rather than values that it computes from them. */
    static boolean keepsElements(Tokens collector) {
        return collector.list().stream().noneMatch(each -> each.matches("mapping|flatMapping|reducing"))
                && IntStream.range(0, collector.size())
                        .filter(at -> collector.at(at).matches("to\\w*Map") && collector.is(at + 1, "("))
                        .mapToObj(at -> collector.inside(at + 1).splitAtCommas())
                        .allMatch(functions -> functions.size() > 1 && isIdentity(functions.get(1)));
    }

    private static boolean isIdentity(Tokens function) {
        return function.is(1, "->")
                ? function.size() == 3 && function.is(2, function.at(0))
                : function.list().contains("identity");
    }
}
