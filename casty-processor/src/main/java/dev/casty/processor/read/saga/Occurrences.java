package dev.casty.processor.read.saga;

import dev.casty.processor.read.source.SourceMember;
import dev.casty.processor.read.source.Tokens;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntPredicate;

/** Estimates how often one run of a method reaches certain tokens. It follows branches, loops and the class's own methods. */
final class Occurrences {
    enum Count {
        NEVER,
        ONCE,
        SEVERAL,
        IN_A_LOOP;

        Count or(Count other) {
            return compareTo(other) >= 0 ? this : other;
        }

        Count plus(Count other) {
            return this == ONCE && other == ONCE ? SEVERAL : or(other);
        }

        Count repeated() {
            return this == NEVER ? NEVER : IN_A_LOOP;
        }
    }

    private static final String[] ITERATIONS = {"forEach", "forEachOrdered", "map", "flatMap", "mapToObj"};

    private final SagaSource source;
    private final Function<SourceMember, IntPredicate> matcher;
    private final Map<String, Count> counted = new HashMap<>();

    /** {@code matcher} selects the indexes of interest in a method's body. */
    Occurrences(SagaSource source, Function<SourceMember, IntPredicate> matcher) {
        this.source = source;
        this.matcher = matcher;
    }

    Count in(String method) {
        var known = counted.putIfAbsent(method, Count.NEVER); // ends a recursion
        if (known != null) {
            return known;
        }
        var count = Count.NEVER;
        for (var each : source.named(method)) {
            var body = each.body();
            count = count.or(new Walk(body, matcher.apply(each)).range(0, body.size()));
        }
        counted.put(method, count);
        return count;
    }

    private final class Walk {
        private final Tokens code;
        private final IntPredicate matches;

        Walk(Tokens code, IntPredicate matches) {
            this.code = code;
            this.matches = matches;
        }

        Count range(int from, int to) {
            var count = Count.NEVER;
            for (int at = from, next; at < to; at = next) {
                next = code.after(at);
                if (code.is(at, "if")) {
                    int then = code.after(at + 1);
                    int otherwise = code.afterStatement(then);
                    boolean exits = exits(then, otherwise);
                    next = exits ? to : code.afterStatement(at);
                    count = count.plus(range(at + 1, then))
                            .plus(range(then, otherwise).or(range(otherwise, next)));
                } else if (code.is(at, "switch")) {
                    int block = code.after(at + 1);
                    next = code.after(block);
                    count = count.plus(range(at + 1, block)).plus(cases(block + 1, next - 1));
                } else if (code.is(at, "for", "while", "do")) {
                    int body = code.is(at, "do") ? at + 1 : code.after(at + 1);
                    next = code.afterStatement(body);
                    count = count.plus(range(at + 1, body))
                            .plus(range(body, next).repeated());
                } else if (code.is(at, "(", "[", "{")) {
                    var inside = range(at + 1, next - 1);
                    count = count.plus(isIteration(at) ? inside.repeated() : inside);
                } else if (matches.test(at)) {
                    count = count.plus(Count.ONCE);
                } else if (code.isWord(at) && SagaSource.isOwnCall(code, at)) {
                    count = count.plus(in(code.at(at)));
                }
            }
            return count;
        }

        /** {@code Optional} has a {@code map} too, so that method counts only in a statement with a stream. */
        private boolean isIteration(int open) {
            int start = open;
            while (start > 0 && !code.is(start, ";", "stream", "parallelStream", "Stream", "IntStream")) {
                start--;
            }
            return code.is(open - 1, "forEach")
                    || (code.is(open - 1, ITERATIONS)
                            && code.is(start, "stream", "parallelStream", "Stream", "IntStream"));
        }

        private Count cases(int from, int to) {
            var count = Count.NEVER;
            for (int at = from, next; at < to; at = next) {
                next = at + 1 + code.slice(at + 1, to).find("case", "default");
                count = count.or(range(at, next));
            }
            return count;
        }

        private boolean exits(int from, int to) {
            var statements = code.is(from, "{") ? code.inside(from) : code.slice(from, Math.min(from + 1, to));
            int exit = statements.find("return", "throw");
            return exit < statements.size() && statements.is(exit - 1, "", ";", "}");
        }
    }
}
