package dev.casty.processor.read.flow;

import dev.casty.processor.read.source.Tokens;
import java.util.ArrayList;
import java.util.List;

/** Splits code into statements, and a statement into its alternatives. */
public final class Statements {
    private Statements() {}

    /** Returns the statements of a block. */
    public static List<Tokens> in(Tokens block) {
        var statements = new ArrayList<Tokens>();
        for (int start = 0, end; start < block.size(); start = end) {
            end = end(block, start);
            statements.add(block.slice(start, end));
        }
        return statements;
    }

    private static int end(Tokens code, int start) {
        if (start >= code.size() || code.is(start, "{")) {
            return Math.min(code.after(start), code.size());
        }
        int body = body(code, start);
        if (body == start) {
            return Math.min(start + code.from(start).find(";") + 1, code.size());
        }
        int end = end(code, body);
        return code.is(start, "if") && code.is(end, "else") ? end(code, end + 1) : end;
    }

    /**
     * Returns the index after a header such as {@code while (...)} or {@code case 1 ->}, or {@code start} if none is
     * there.
     */
    static int body(Tokens code, int start) {
        if (code.is(start, "case", "default")) {
            return Math.min(start + code.from(start).find("->", ":") + 1, code.size());
        }
        if (!code.is(start, "if", "for", "while", "do", "switch", "synchronized", "try", "catch", "finally")) {
            return start;
        }
        return Math.min(code.is(start + 1, "(") ? code.after(start + 1) : start + 1, code.size());
    }

    /** Returns the two branches of an {@code if} statement. The second may be empty. */
    static List<Tokens> branches(Tokens statement) {
        int body = body(statement, 0);
        int end = end(statement, body);
        return List.of(statement.slice(body, end), statement.from(end + 1));
    }

    /** Returns the code of each label in the block of a {@code switch}; none if the block is of another kind. */
    static List<Tokens> cases(Tokens block) {
        var cases = new ArrayList<Tokens>();
        for (var rest = block; rest.is(0, "case", "default"); ) {
            int next = 1 + rest.from(1).find("case", "default");
            cases.add(rest.slice(0, next));
            rest = rest.from(next);
        }
        return cases;
    }
}
