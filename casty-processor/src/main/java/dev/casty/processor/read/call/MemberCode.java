package dev.casty.processor.read.call;

import dev.casty.processor.read.source.Tokens;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** The tokens of one method or initializer. All indexes refer to its {@linkplain Tokens#simplified simplified} tokens. */
final class MemberCode {
    private final Tokens original;
    private final Tokens tokens;
    private final List<Integer> origins;
    private final int[] enclosing;

    /** The tokens from an index up to, but not including, another. */
    record Range(int from, int to) {}

    MemberCode(Tokens original) {
        this.original = original;
        origins = original.keptBySimplifying();
        tokens = original.simplified();
        enclosing = new int[tokens.size()];
        var open = new ArrayDeque<Integer>();
        for (int at = 0; at < tokens.size(); at++) {
            enclosing[at] = open.isEmpty() ? -1 : open.peek();
            if (tokens.is(at, "(", "[", "{")) {
                open.push(at);
            } else if (tokens.is(at, ")", "]", "}")) {
                open.poll();
            }
        }
    }

    Tokens tokens() {
        return tokens;
    }

    /** Returns the index of a token among the original ones. */
    int origin(int index) {
        return origins.get(index);
    }

    /** Returns the original tokens from an index on, which include type arguments. */
    Tokens originalFrom(int index) {
        return original.from(origin(index));
    }

    /** Returns the innermost opening bracket around a token, which for a closing bracket is its own; -1 if there is none. */
    int enclosing(int index) {
        return index < 0 || index >= enclosing.length ? -1 : enclosing[index];
    }

    List<Range> arguments(int open) {
        var arguments = new ArrayList<Range>();
        int from = open + 1;
        for (var each : tokens.inside(open).splitAtCommas()) {
            arguments.add(new Range(from, from + each.size()));
            from += each.size() + 1;
        }
        return arguments;
    }

    /** Returns the index of the first part of a name such as {@code shop.Cart.Add}. */
    int startOfName(int last) {
        int start = last;
        while (tokens.is(start - 1, ".") && tokens.isWord(start - 2)) {
            start -= 2;
        }
        return start;
    }
}
