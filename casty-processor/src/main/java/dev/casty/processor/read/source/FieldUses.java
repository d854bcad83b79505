package dev.casty.processor.read.source;

import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Recognizes how source code uses one field. Only the field's own type is known, so in doubt the code counts as not
 * modifying it.
 */
public record FieldUses(String name, Shape shape) {
    /** The kind of object in the field, which determines the calls that modify it. */
    public enum Shape {
        /** An array, a collection, a map, a string builder or an atomic variable. */
        CONTAINER,
        RECORD,
        OBJECT
    }

    private static final Pattern MUTATOR = Pattern.compile("(add|offer|poll|put|remove)(All|First|Last|If|IfAbsent)?"
            + "|compute(IfAbsent|IfPresent)?|poll(First|Last)Entry|replace(All)?|retainAll|\\w+AndGet|getAnd\\w+"
            + "|append|clear|compareAndSet|decrement|delete|flip|increment|insert|merge|pop|push|set|setLength|sort");

    private static final Pattern ASSIGNMENT = Pattern.compile("[-+*/%&|^]?=|\\+\\+|--");

    /** Returns whether code declares a field, variable or parameter with this name. */
    static boolean isDeclaredIn(String name, Tokens code) {
        return code.indexesOf(name).anyMatch(each -> {
            boolean followsType = code.is(each - 1, "]")
                    || code.endsTypeArguments(each - 1)
                    || (code.isWord(each - 1) && !code.is(each - 1, "return", "yield", "else", "assert"));
            return (followsType && code.is(each + 1, "=", ";", ":", ",", ")", "&"))
                    || code.is(each + 1, "->")
                    || (code.is(each + 1, ")") && code.is(each + 2, "->"))
                    || (code.is(each + 1, ",") && code.is(each + 3, ")") && code.is(each + 4, "->"));
        });
    }

    /** Returns whether code assigns a newly created object to the field. */
    public boolean isCreatedIn(Tokens code) {
        return code.indexesOf(name).filter(each -> code.is(each + 1, "=")).anyMatch(each -> {
            for (int i = each + 2; i < code.size() && !code.is(i, ";"); i = code.after(i)) {
                if (code.is(i, "clone", "copyOf", "collect") || (code.is(i, "new") && i == each + 2)) {
                    return true;
                }
            }
            return false;
        });
    }

    /** Returns whether a method modifies the object in the field. */
    public boolean isModifiedIn(Tokens method) {
        return uses(method, isDeclaredIn(name, method)).anyMatch(each -> isModifiedAt(method, each));
    }

    /** Returns whether a method assigns, increments or decrements the field. */
    public boolean isAssignedIn(Tokens method) {
        return uses(method, isDeclaredIn(name, method))
                .anyMatch(each -> ASSIGNMENT.matcher(method.at(each + 1)).matches() || method.is(each - 1, "++", "--"));
    }

    /** Returns whether a method casts the field to a more specific collection, or tests whether it could. */
    public boolean isDowncastIn(Tokens method) {
        var code = method.list().contains(name) ? method.simplified() : Tokens.NONE;
        return uses(code, isDeclaredIn(name, method))
                .anyMatch(each -> code.is(each + 1, "instanceof")
                        || (code.is(each - 1, ")")
                                && !code.is(each + 1, ".")
                                && code.at(each - 2).matches("[A-Z]\\w+(Map|Set|List|Deque)")));
    }

    /** Returns whether a method compares the field with null. */
    public boolean isComparedWithNullIn(Tokens method) {
        return uses(method, isDeclaredIn(name, method))
                .anyMatch(each -> (method.is(each + 1, "==", "!=") && method.is(each + 2, "null"))
                        || (method.is(each - 1, "==", "!=") && method.is(each - 2, "null")));
    }

    /** Returns whether a method uses the field's value. */
    public boolean isReadIn(Tokens method) {
        return isReadIn(method, isDeclaredIn(name, method));
    }

    /** Returns whether an expression uses the field's value, other than to bind a method reference. */
    public boolean isReadIn(Tokens expression, boolean isShadowed) {
        return uses(expression, isShadowed).anyMatch(each -> !expression.is(each + 1, "::", "("));
    }

    /** Returns the expressions that an initializer or a constructor assigns to a variable of this name. */
    public Stream<Tokens> valuesAssignedIn(Tokens code) {
        return code.indexesOf(name)
                .filter(each -> code.is(each + 1, "="))
                .mapToObj(each -> code.from(each + 2).simplified())
                .map(rest -> rest.slice(0, rest.find(";", ",")));
    }

    private IntStream uses(Tokens code, boolean isShadowed) {
        return code.indexesOf(name)
                .filter(each -> code.is(each - 1, ".", "::") ? code.is(each - 2, "this") : !isShadowed);
    }

    /** Returns whether code modifies a record component of this name, as in {@code order.lines().add(line)}. */
    public boolean isModifiedAsComponentIn(Tokens code) {
        return code.indexesOf(name)
                .filter(each -> code.is(each - 1, "."))
                .map(each -> code.is(each + 1, "(") ? code.after(each + 1) : each + 1)
                .anyMatch(next -> (code.is(next, ".") && isMutator(code.at(next + 1)))
                        || (code.is(next, "[")
                                && ASSIGNMENT.matcher(code.at(code.after(next))).matches()));
    }

    private boolean isModifiedAt(Tokens code, int field) {
        int before = field - 1;
        while (code.is(before, ".")) {
            before -= 2;
        }
        if (code.is(field + 1, ".", "::") && isMutator(code.at(field + 2))) {
            return true;
        }
        if (code.is(before, "(") && code.is(before - 3, "Collections", "Arrays") && code.is(field + 1, ",", ")")) {
            return code.is(before - 1, "addAll", "fill", "reverse", "rotate", "setAll", "shuffle", "sort", "swap");
        }
        int end = field + 1;
        var lastCall = "";
        while (code.is(end, ".", "[")) {
            lastCall = code.is(end, ".") && code.is(end + 2, "(") ? code.at(end + 1) : "";
            end = code.is(end, "[") ? code.after(end) : lastCall.isEmpty() ? end + 2 : code.after(end + 2);
        }
        if (lastCall.isEmpty()) {
            return end > field + 1
                    && (code.is(before, "++", "--")
                            || ASSIGNMENT.matcher(code.at(end)).matches());
        }
        // In items.get(key).add(x), add may be BigDecimal's. It counts only if the result is discarded.
        return shape != Shape.OBJECT
                && MUTATOR.matcher(lastCall).matches()
                && code.discardsValueAt(before + 1)
                && code.is(end, ";");
    }

    private boolean isMutator(String method) {
        return switch (shape) {
            case CONTAINER -> MUTATOR.matcher(method).matches();
            case OBJECT -> method.matches("set[A-Z]\\w*");
            case RECORD -> false;
        };
    }
}
