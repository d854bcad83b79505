package dev.casty.processor.read.source;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Searches a method for a path on which a lasting change precedes a thrown refusal. It follows branches, loops and the
 * class's own methods. In doubt, it finds nothing.
 */
public final class RefusalPaths {
    /**
     * The code of interest.
     *
     * @param refusals the simple names of the exceptions
     * @param lasting the fields whose changes outlast a refusal
     * @param restored the fields whose changes make the runtime replace the instance, which discards every other change
     * @param sendsLast whether sent messages outlast a refusal
     */
    public record Subject(Set<String> refusals, List<FieldUses> lasting, List<FieldUses> restored, boolean sendsLast) {}

    /** The paths that reach a point. {@code change} describes a lasting change on one of them, or is empty. */
    private record Paths(boolean exist, String change) {
        static final Paths NONE = new Paths(false, "");
        static final Paths UNCHANGED = new Paths(true, "");

        Paths or(Paths other) {
            return exist && (!change.isEmpty() || !other.exist) ? this : other;
        }

        Paths after(String next) {
            return equals(UNCHANGED) ? new Paths(true, next) : this;
        }
    }

    private record Call(SourceMember method, Paths before, boolean mayBeCaught) {}

    private final Subject subject;
    private final List<SourceMember> methods;
    private final Map<Call, Paths> results = new HashMap<>();
    private String found = "";

    private RefusalPaths(Subject subject, List<SourceMember> methods) {
        this.subject = subject;
        this.methods = methods;
    }

    /** Returns a change that precedes a refusal, such as "changes balance". The handler may call {@code methods}. */
    public static Optional<String> changeBeforeRefusal(
            SourceMember handler, List<SourceMember> methods, Subject subject) {
        var search = new RefusalPaths(subject, methods);
        search.follow(new Call(handler, Paths.UNCHANGED, false));
        return Optional.of(search.found).filter(each -> !each.isEmpty());
    }

    private Paths follow(Call call) {
        var known = results.putIfAbsent(call, call.before()); // ends a recursion
        if (known != null) {
            return known;
        }
        var walk = new Walk(call);
        var after = walk.block(call.method().body(), call.before()).or(walk.returning);
        results.put(call, after);
        return after;
    }

    private final class Walk {
        private final Tokens method;
        private boolean mayBeCaught;
        private Paths returning = Paths.NONE;
        /** The paths that have left the innermost loop or switch with a jump. */
        private Paths jumping = Paths.NONE;

        Walk(Call call) {
            method = call.method().tokens();
            mayBeCaught = call.mayBeCaught();
        }

        Paths block(Tokens code, Paths before) {
            var paths = before;
            for (int at = 0, next; at < code.size() && paths.exist(); at = next) {
                next = code.afterStatement(at);
                paths = statement(code.slice(at, next), paths);
            }
            return paths;
        }

        private Paths statement(Tokens code, Paths before) {
            return switch (code.at(0)) {
                case "{" -> block(code.inside(0), before);
                case "if" -> branches(code, expression(code.inside(1), before));
                case "for", "while" -> loop(code.from(code.after(1)), before);
                case "do" -> loop(code.slice(1, code.afterStatement(1)), before);
                case "synchronized" -> block(code.from(code.after(1)), before);
                case "switch" -> jumpTarget(before, paths -> cases(code.inside(code.after(1)), paths));
                case "try" -> attempt(code.from(code.find("{")), before);
                case "return" -> {
                    var paths = expression(code.from(1), before);
                    returning = returning.or(paths);
                    yield Paths.NONE;
                }
                case "break", "continue" -> {
                    jumping = jumping.or(before);
                    yield Paths.NONE;
                }
                case "throw" -> {
                    throwing(code.from(1), expression(code.from(1), before));
                    yield Paths.NONE;
                }
                default -> mutation(code, expression(code, before));
            };
        }

        private Paths branches(Tokens code, Paths before) {
            int then = code.after(1);
            int end = code.afterStatement(then);
            return block(code.slice(then, end), before).or(block(code.from(end + 1), before));
        }

        /** The second round finds a refusal that follows a change of the first. */
        private Paths loop(Tokens body, Paths before) {
            return jumpTarget(before, paths -> paths.or(block(body, paths.or(block(body, paths)))));
        }

        private Paths jumpTarget(Paths before, UnaryOperator<Paths> body) {
            var outer = jumping;
            jumping = Paths.NONE;
            var after = body.apply(before).or(jumping);
            jumping = outer;
            return after;
        }

        private Paths cases(Tokens code, Paths before) {
            var after = Paths.NONE;
            for (var rest = code; rest.size() > 0; ) {
                rest = rest.from(rest.find("->", ":") + 1);
                int end = rest.find("case", "default");
                after = after.or(block(rest.slice(0, end), before));
                rest = rest.from(end);
            }
            return after;
        }

        /** A catch block starts with the paths from before the attempt, which may have failed before its change. */
        private Paths attempt(Tokens code, Paths before) {
            var rest = code.from(code.after(0));
            boolean outer = mayBeCaught;
            mayBeCaught |= rest.is(0, "catch");
            var after = block(code.inside(0), before);
            mayBeCaught = outer;
            while (rest.is(0, "catch")) {
                int open = rest.after(1);
                after = after.or(block(rest.inside(open), before));
                rest = rest.from(rest.after(open));
            }
            return block(rest.from(1), after);
        }

        /** Stops at a lambda, which may run later, and at a switch expression. */
        private Paths expression(Tokens code, Paths before) {
            var paths = before;
            int end = 0;
            for (; end < code.size() && !code.is(end, "->", "{"); end++) {
                if (code.isWord(end) && code.is(end + 1, "(")) {
                    paths = invocation(code, end, paths);
                }
            }
            var evaluated = code.slice(0, end);
            if (subject.sendsLast() && contains(evaluated, ".", "send", "(")) {
                paths = paths.after("sends a message");
            }
            return changes(evaluated, false, paths);
        }

        private Paths invocation(Tokens code, int name, Paths before) {
            var arguments = code.inside(name + 1);
            var lambda = arguments.from(arguments.find("->") + 1);
            if (!code.is(name - 1, ".", "new") || code.is(name - 2, "this")) {
                int count = arguments.splitAtCommas().size();
                return named(code.at(name), count)
                        .map(callee -> follow(new Call(callee, before, mayBeCaught)))
                        .orElse(before);
            } else if (code.is(name, "orElseThrow")) {
                throwing(lambda.size() > 0 ? lambda : arguments, before);
            } else if (code.is(name, "forEach")) {
                return loop(lambda, before);
            }
            return before;
        }

        /** A mutator counts only if its result is discarded, because that may report that nothing has changed. */
        private Paths mutation(Tokens statement, Paths before) {
            return changes(statement.is(1, "_") ? statement.from(statement.find("=") + 1) : statement, true, before);
        }

        private Paths changes(Tokens code, boolean isMutation, Paths before) {
            if (changed(subject.restored(), code, isMutation).isPresent()) {
                return Paths.NONE;
            }
            return changed(subject.lasting(), code, isMutation)
                    .map(field -> before.after("changes " + field))
                    .orElse(before);
        }

        private Optional<String> changed(Collection<FieldUses> fields, Tokens code, boolean isMutation) {
            return fields.stream()
                    .filter(each -> isMutation
                            ? code.is(code.is(0, "this") ? 2 : 0, each.name())
                                    && each.isModifiedIn(code.prefixedWith(";"))
                            : each.isAssignedIn(code))
                    .map(FieldUses::name)
                    .filter(name -> !FieldUses.isDeclaredIn(name, method) || contains(code, "this", ".", name))
                    .findFirst();
        }

        private void throwing(Tokens exception, Paths paths) {
            if (found.isEmpty() && !mayBeCaught && subject.refusals().contains(classOf(exception))) {
                found = paths.change();
            }
        }
    }

    /** Reads the simple name of the class from {@code new X(...)}, {@code X::new} or a call of an own method. */
    private String classOf(Tokens exception) {
        int open = exception.find("(", "::");
        if (exception.is(0, "new") || (exception.is(open + 1, "new") && exception.is(open, "::"))) {
            return exception.at(open - 1);
        }
        return Optional.of(exception)
                .filter(each -> open == 1 && each.is(open, "("))
                .flatMap(each ->
                        named(each.at(0), each.inside(open).splitAtCommas().size()))
                .map(factory -> factory.tokens().simplified())
                .map(header -> header.at(header.find("(") - 2))
                .orElse("");
    }

    /** Returns the method that a call invokes, unless that depends on the types of the arguments. */
    private Optional<SourceMember> named(String name, int arguments) {
        var candidates = methods.stream()
                .filter(each -> each.name().equals(name) && each.parameters().size() == arguments)
                .toList();
        return candidates.size() == 1 ? Optional.of(candidates.getFirst()) : Optional.empty();
    }

    private static boolean contains(Tokens code, String first, String second, String third) {
        return code.indexesOf(first).anyMatch(at -> code.is(at + 1, second) && code.is(at + 2, third));
    }
}
