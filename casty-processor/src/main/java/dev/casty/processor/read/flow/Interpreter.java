package dev.casty.processor.read.flow;

import dev.casty.processor.read.flow.Routines.Routine;
import dev.casty.processor.read.source.SourceMember;
import dev.casty.processor.read.source.Tokens;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Runs an actor's statements abstractly: each expression evaluates to a {@link Reach} instead of a value, a loop runs
 * once, and the actor's own methods are inlined.
 *
 * <p>It either runs all branches one after another, which shows what may happen, or follows one path through them,
 * which shows what can happen together.
 */
final class Interpreter {
    private static final int MAX_CALL_DEPTH = 5;
    private static final int MAX_CALLS = 500;

    private final Routines routines;
    private final Fields fields;
    /** Chooses the branches of one path; null to run all of them. */
    private final @Nullable RandomGenerator path;

    private final Deque<Routine> callStack = new ArrayDeque<>();
    private int calls;
    private boolean hasReturned;

    Interpreter(Routines routines, Fields fields, @Nullable RandomGenerator path) {
        this.routines = routines;
        this.fields = fields;
        this.path = path;
    }

    /** Runs the initializers, and then every constructor. */
    void construct(List<SourceMember> initializers) {
        for (var each : initializers) {
            var code = each.tokens().simplified();
            var expressions = new Expressions(this, routines, fields);
            if (code.is(0, "{")) {
                block(code.inside(0), expressions);
            } else {
                code.slice(0, code.find(";")).splitAtCommas().forEach(expressions::initializeField);
            }
        }
        choose(routines.constructors()).forEach(each -> invoke(each, List.of()));
    }

    Reach invoke(Routine routine, List<Reach> arguments) {
        if (callStack.contains(routine) || callStack.size() == MAX_CALL_DEPTH || ++calls > MAX_CALLS) {
            return Reach.NOTHING;
        }
        var expressions = new Expressions(this, routines, fields);
        for (int i = 0; i < routine.parameters().size(); i++) {
            var argument = i < arguments.size() ? arguments.get(i) : Reach.NOTHING;
            expressions.variables().declare(routine.parameters().get(i), argument.orElse(Site.unknown()));
        }
        callStack.push(routine);
        var result = body(routine.body(), expressions);
        callStack.pop();
        return result;
    }

    /** Runs the block of a method, a lambda or a {@code switch} expression, and returns its result. */
    Reach body(Tokens code, Expressions expressions) {
        var result = block(code, expressions);
        hasReturned = false;
        return result;
    }

    private Reach block(Tokens code, Expressions expressions) {
        var cases = Statements.cases(code);
        var result = Reach.NOTHING;
        for (var alternative : cases.isEmpty() ? List.of(code) : choose(cases)) {
            for (var each : Statements.in(alternative)) {
                result = hasReturned ? result : result.or(statement(each, expressions));
            }
        }
        return result;
    }

    private Reach statement(Tokens code, Expressions expressions) {
        if (code.is(0, "{")) {
            return block(code.inside(0), expressions);
        }
        int body = Statements.body(code, 0);
        if (body == 0) {
            return simple(code.slice(0, code.find(";")), expressions);
        }
        if (code.is(1, "(")) {
            expressions.header(code.inside(1));
        }
        if (code.is(body - 1, "->") && !code.is(body, "{")) {
            return expressions.evaluate(code.slice(body, code.find(";")));
        }
        var alternatives = code.is(0, "if") ? choose(Statements.branches(code)) : List.of(code.from(body));
        return Reach.any(
                alternatives.stream().map(each -> statement(each, expressions)).toList());
    }

    private Reach simple(Tokens code, Expressions expressions) {
        if (!code.is(0, "return", "yield")) {
            code.splitAtCommas().forEach(expressions::evaluate);
            return Reach.NOTHING;
        }
        var result = expressions.evaluate(code.from(1));
        hasReturned = path != null;
        return result;
    }

    private <T> List<T> choose(List<T> alternatives) {
        return path == null || alternatives.isEmpty()
                ? alternatives
                : List.of(alternatives.get(path.nextInt(alternatives.size())));
    }
}
