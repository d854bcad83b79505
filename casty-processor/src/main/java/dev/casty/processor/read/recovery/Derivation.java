package dev.casty.processor.read.recovery;

import dev.casty.processor.read.source.SourceMember;
import dev.casty.processor.read.source.Tokens;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Recognizes code that gives another result when it is applied to its own result. Copying, validating or normalizing
 * a value can be repeated, but arithmetic can't, and neither can ignoring the value.
 *
 * @param parameters the parameters of the constructor
 * @param methods the methods that the code may call
 */
record Derivation(List<String> parameters, List<SourceMember> methods) {
    private static final Pattern ARITHMETIC = Pattern.compile(
            "(add|subtract|multiply|increment)(Exact)?|(plus|minus|movePoint|next)\\w*|divide|negate|times|concat");

    private static final Pattern ROUNDING = Pattern.compile("%|\\b(round|rint|floor|ceil|substring) \\(");

    /** Returns whether a constructor unconditionally changes a parameter, or stores something else in its field. */
    boolean changes(String parameter, Tokens constructor) {
        for (var rest = constructor; rest.size() > 0; rest = rest.from(rest.after(rest.find(";", "{")))) {
            var statement = rest.slice(0, rest.find(";"));
            var assignment = statement.is(0, "this") ? statement.from(2) : statement;
            if ((assignment.is(0, parameter)
                            && assignment.is(1, "+=", "-=", "*=", "++", "--")
                            && !isRounded(assignment))
                    || (assignment.is(0, parameter)
                            && assignment.is(1, "=")
                            && isDerived(parameter, assignment.from(2)))
                    || (statement.is(0, "super") && isPassedDerived(parameter, statement.inside(1)))) {
                return true;
            }
        }
        return false;
    }

    private boolean isPassedDerived(String parameter, Tokens arguments) {
        return arguments.splitAtCommas().stream()
                .anyMatch(each -> each.list().contains(parameter) && isCalculated(parameter, each));
    }

    /** Returns whether a method consists of returning something that is calculated from a variable. */
    static boolean returnsCalculated(String variable, Tokens body) {
        var value = body.slice(1, body.find(";"));
        return body.is(0, "return") && value.list().contains(variable) && isCalculated(variable, value);
    }

    /** A value that is computed from the other parameters is the same every time. */
    private boolean isDerived(String parameter, Tokens value) {
        if (!value.list().contains(parameter)) {
            return value.size() > 1 && parameters.stream().noneMatch(value.list()::contains);
        }
        return (isCalculated(parameter, value) && !isRounded(value))
                || (value.is(1, "(")
                        && isCalculatedBy(value.at(0), value.inside(1).splitAtCommas(), parameter));
    }

    /** Rounding, masking and reducing a fraction look like arithmetic, but change a value only once. */
    private static boolean isRounded(Tokens value) {
        return ROUNDING.matcher(String.join(" ", value.list())).find() || value.isWord(value.find("/") + 1);
    }

    private boolean isCalculatedBy(String method, List<Tokens> arguments, String parameter) {
        int position = arguments.indexOf(new Tokens(List.of(parameter)));
        return position >= 0
                && methods.stream()
                        .filter(each ->
                                each.name().equals(method) && each.parameters().size() == arguments.size())
                        .anyMatch(each -> returnsCalculated(each.parameters().get(position), each.body()));
    }

    /** A conditional expression usually supplies a default, which is harmless. */
    private static boolean isCalculated(String variable, Tokens value) {
        int method = value.is(0, variable, "Math") && value.is(1, ".") ? 2 : -1;
        return value.find("?") == value.size()
                && (value.find("+", "-", "*", "/", "!") < value.size()
                        || ARITHMETIC.matcher(value.at(method)).matches());
    }
}
