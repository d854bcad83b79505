package dev.casty.processor.read.call;

import dev.casty.processor.read.call.MemberCode.Range;
import dev.casty.processor.read.source.Tokens;
import java.util.Optional;
import javax.lang.model.SourceVersion;

/** Finds the declarations of the parameters and local variables of one member. */
record LocalVariables(MemberCode code) {
    private static final String[] PRIMITIVES = {"boolean", "byte", "char", "short", "int", "long", "float", "double"};

    /** How a variable gets its type. */
    sealed interface Source {}

    /** The type is written at an index. */
    record Typed(int start) implements Source {}

    record Initialized(Range value) implements Source {}

    record LoopVariable(Range container) implements Source {}

    /** The parameter with this index of a lambda that starts at {@code start}. */
    record LambdaParameter(int start, int index) implements Source {}

    /** A {@code var} in a pattern or a lambda. */
    record Inferred() implements Source {}

    /**
     * A declaration.
     *
     * @param isInScope whether it certainly hides a field of the same name. A variable of a loop, a lambda or a pattern
     *     may have gone out of scope before the end of its block
     */
    record Variable(Source source, boolean isInScope) {}

    /** Returns the nearest declaration of the name at an index. */
    Optional<Variable> find(int use) {
        var tokens = code.tokens();
        for (int at = use - 1; at >= 0; at--) {
            if (tokens.at(at).equals(tokens.at(use)) && isInBlockAround(at, use)) {
                int name = at;
                var found = source(name).map(each -> new Variable(each, isInScope(name, each, use)));
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return Optional.empty();
    }

    private boolean isInBlockAround(int name, int use) {
        int open = code.enclosing(name);
        while (open >= 0 && !code.tokens().is(open, "{")) {
            open = code.enclosing(open);
        }
        return open < 0 || use < code.tokens().after(open);
    }

    private boolean isInScope(int name, Source source, int use) {
        var tokens = code.tokens();
        int open = code.enclosing(name);
        if (source instanceof LambdaParameter lambda) {
            return use < lambda.start() + tokens.from(lambda.start()).find(",", ")", ";");
        } else if (tokens.is(open, "(")) {
            return code.enclosing(open) < 0 || (tokens.is(open - 1, "for") && use < tokens.afterStatement(open - 1));
        }
        return tokens.is(name + 1, "=", ";");
    }

    private Optional<Source> source(int name) {
        var tokens = code.tokens();
        if (tokens.is(name - 1, "var") && tokens.is(name + 1, "=", ":")) {
            var value = new Range(name + 2, name + 2 + tokens.from(name + 2).find(";", ")"));
            return Optional.of(tokens.is(name + 1, "=") ? new Initialized(value) : new LoopVariable(value));
        } else if (tokens.is(name - 1, "var")) {
            return Optional.of(new Inferred());
        }
        return typed(name).or(() -> lambdaParameter(name));
    }

    private Optional<Source> typed(int name) {
        var tokens = code.tokens();
        int last = name - 1;
        if (tokens.is(last, ".") && tokens.is(last - 1, ".")) {
            last -= 3; // varargs
        }
        while (tokens.is(last, "]") && tokens.is(last - 1, "[")) {
            last -= 2;
        }
        return isTypeName(tokens, last) && tokens.is(name + 1, "=", ";", ":", ",", ")", "&", "|", "?", "->", "when")
                ? Optional.of(new Typed(code.startOfName(last)))
                : Optional.empty();
    }

    private static boolean isTypeName(Tokens tokens, int index) {
        return tokens.is(index, PRIMITIVES)
                || (tokens.isWord(index)
                        && !SourceVersion.isKeyword(tokens.at(index))
                        && !tokens.is(index, "yield", "when"));
    }

    private Optional<Source> lambdaParameter(int name) {
        var tokens = code.tokens();
        int open = code.enclosing(name);
        if (tokens.is(name + 1, "->")) {
            return tokens.is(name - 1, "case", "when", ".", "!", "&", "|")
                    ? Optional.empty()
                    : Optional.of(new LambdaParameter(name, 0));
        }
        return tokens.is(open, "(")
                        && tokens.is(tokens.after(open), "->")
                        && tokens.is(open - 1, "(", ",", "=", "return", "->", "?", ":", ")")
                        && tokens.is(name - 1, "(", ",")
                        && tokens.is(name + 1, ")", ",")
                ? Optional.of(new LambdaParameter(open, (name - open) / 2))
                : Optional.empty();
    }
}
