package dev.casty.processor.read.flow;

import dev.casty.processor.read.flow.Routines.Routine;
import dev.casty.processor.read.flow.Variables.Variable;
import dev.casty.processor.read.source.Tokens;
import java.util.ArrayList;
import java.util.List;

/** Evaluates the expressions of one invocation of a method, with their effects on its variables. */
final class Expressions {
    /** An expression with one of these operators has a primitive or a string as its value. */
    private static final String[] OPERATORS = {"==", "!=", "instanceof", "+", "-", "*", "/", "&", "|", "!", "<", ">"};

    /** The name of a method reference's argument, which has none in the source. */
    private static final String ARGUMENT = "$argument";

    private final Interpreter interpreter;
    private final Routines routines;
    private final Fields fields;
    private final Variables variables;

    /** The value of a part of an expression, and the index after that part. */
    private record Operand(Reach value, int end) {}

    Expressions(Interpreter interpreter, Routines routines, Fields fields) {
        this.interpreter = interpreter;
        this.routines = routines;
        this.fields = fields;
        variables = new Variables(fields);
    }

    Variables variables() {
        return variables;
    }

    void initializeField(Tokens declarator) {
        int equals = declarator.find("=");
        if (equals < declarator.size() && fields.contains(declarator.at(equals - 1))) {
            fields.assign(declarator.at(equals - 1), valueAfter(declarator, equals));
        }
    }

    /** Evaluates what is between the parentheses of a statement, which may declare the variable of a loop. */
    void header(Tokens code) {
        int colon = code.find(":", "?", ";");
        if (code.is(colon, ":")) {
            variables.declare(code.at(colon - 1), evaluate(code.from(colon + 1)).element());
        } else {
            evaluate(code.slice(0, code.find(";")));
        }
    }

    Reach evaluate(Tokens code) {
        int operator = code.find("=", "?", "->");
        if (code.is(operator, "=") && !code.is(operator - 1, "<", ">")) {
            var value = valueAfter(code, operator);
            variables.assign(code.slice(0, operator), value);
            return value;
        }
        if (operator == code.size()) {
            return operands(code);
        }
        var rest = code.from(operator + 1);
        if (code.is(operator, "->")) {
            return evaluate(rest).or(variables.capturedBy(rest));
        }
        operands(code.slice(0, operator));
        return evaluate(rest);
    }

    private Reach valueAfter(Tokens code, int equals) {
        var expression = code.from(equals + 1);
        return evaluate(expression).orElse(Site.resultOf(expression));
    }

    /** Evaluates each operand with its calls and field accesses. */
    private Reach operands(Tokens code) {
        var result = Reach.NOTHING;
        for (int index = 0; index < code.size(); ) {
            var operand = selectors(code, primary(code, index), variables.at(code, index));
            result = result.or(operand.value());
            index = operand.end();
        }
        return code.find(OPERATORS) < code.size() ? Reach.NOTHING : result;
    }

    private Operand primary(Tokens code, int index) {
        if (code.is(index, "(", "{")) {
            var inside = code.inside(index);
            return new Operand(
                    code.is(index, "(") ? evaluate(inside) : interpreter.body(inside, this), code.after(index));
        }
        if (code.is(index, "new")) {
            return creation(code, index);
        }
        var variable = variables.at(code, index);
        int end = code.is(index, "this", "super") && code.is(index + 1, ".") ? index + 3 : index + 1;
        if (code.isWord(index) && code.is(end, "(")) {
            return new Operand(callOwn(variable.name(), arguments(code, end)), code.after(end));
        }
        return new Operand(variable.name().equals("this") ? Reach.of(Site.ACTOR) : variables.get(variable), end);
    }

    private Operand selectors(Tokens code, Operand primary, Variable variable) {
        var value = primary.value();
        int index = primary.end();
        while (code.is(index, ".", "::", "[")) {
            if (code.is(index, "[")) {
                value = value.element();
                index = code.after(index);
            } else if (code.is(index, ".") && code.is(index + 2, "(")) {
                value = call(code, index, index == primary.end(), variable, value);
                index = code.after(index + 2);
            } else {
                value = code.is(index, "::")
                        ? reference(code.at(index - 1), code.at(index + 1), value)
                        : value.exposed();
                index += 2;
            }
        }
        return new Operand(value, index);
    }

    /** Like a lambda, a method reference stands for its result, and keeps what it is bound to. */
    private Reach reference(String owner, String method, Reach receiver) {
        if (method.equals("new") && Site.isJdkCollection(owner)) {
            return Reach.of(Site.creating(owner, Tokens.NONE, Tokens.NONE));
        }
        var targets = owner.equals("this") ? routines.methods(method) : routines.staticMethods(owner, method);
        return invoke(targets, List.of()).created().or(receiver.asKept());
    }

    private List<Reach> arguments(Tokens code, int open) {
        return code.inside(open).splitAtCommas().stream().map(this::evaluate).toList();
    }

    /** @param isDirect whether the receiver is the variable itself, rather than something that it returns */
    private Reach call(Tokens code, int dot, boolean isDirect, Variable variable, Reach receiver) {
        var owner = code.at(dot - 1);
        var method = code.at(dot + 1);
        var call = Call.of(method);
        var arguments = call.passesElements()
                ? code.inside(dot + 2).splitAtCommas().stream()
                        .map(each -> apply(each, receiver.element()))
                        .toList()
                : arguments(code, dot + 2);
        if (owner.equals("EnumSet")) {
            return Reach.of(Site.creating(owner, Tokens.NONE, Tokens.NONE));
        }
        if ((method.equals("become") || method.equals("replace")) && arguments.size() == 1) {
            fields.add(Fields.BEHAVIORS, arguments.getFirst().copied());
            return Reach.NOTHING;
        }
        var known = routines.staticMethods(owner, method);
        if (!known.isEmpty()) {
            return invoke(withArity(known, arguments), arguments);
        }
        if (call == Call.OTHER && !receiver.equals(Reach.NOTHING)) {
            var ofRecord = new RecordCalls(interpreter, routines).result(receiver, method, arguments);
            if (ofRecord.isPresent()) {
                variables.add(variable, call.gain(call.passed(arguments)));
                return ofRecord.get();
            }
        }
        var passed = call.passed(arguments);
        if (variable.isField() && isDirect) {
            fields.called(variable.name(), call, code.inside(dot + 2), passed);
        } else if (receiver.equals(Reach.NOTHING) && call.mayKeepCallback()) {
            fields.add(Fields.OUTSIDE, passed.onlyKept());
        }
        boolean addsToPart = call == Call.ADD && !isDirect;
        variables.add(variable, addsToPart ? call.gain(passed.created()).or(passed.asKept()) : call.gain(passed));
        var result = call.result(receiver, passed);
        return method.equals("collect") && StreamCollectors.keepsElements(code.inside(dot + 2))
                ? result.or(receiver.onlyElements())
                : result;
    }

    /** Calls a lambda or a method reference. The argument goes to the last parameter, which is a map's value. */
    private Reach apply(Tokens function, Reach argument) {
        int arrow = function.find("->");
        if (arrow < function.size()) {
            var parameter = function.at(function.is(arrow - 1, ")") ? arrow - 2 : arrow - 1);
            return variables.with(parameter, argument, () -> evaluate(function.from(arrow + 1)));
        }
        int colons = function.size() - 2;
        var owner = function.at(colons - 1);
        var method = function.at(colons + 1);
        if (owner.isEmpty() || !function.is(colons, "::") || method.equals("new")) {
            return evaluate(function);
        }
        boolean isUnbound = Character.isUpperCase(owner.charAt(0))
                && routines.staticMethods(owner, method).isEmpty();
        var call = new ArrayList<>(
                isUnbound ? List.of(ARGUMENT) : function.slice(0, colons).list());
        call.addAll(isUnbound ? List.of(".", method, "(", ")") : List.of(".", method, "(", ARGUMENT, ")"));
        return variables.with(ARGUMENT, argument, () -> evaluate(new Tokens(call)));
    }

    /** Calls a method without a receiver, which may also be a constructor or an imported method. */
    private Reach callOwn(String name, List<Reach> arguments) {
        boolean isConstructor = name.equals("this") || name.equals("super");
        var targets = withArity(isConstructor ? routines.constructors() : routines.methods(name), arguments);
        if (targets.isEmpty()) {
            return name.equals("switch") ? Reach.NOTHING : Call.of(name).result(Reach.NOTHING, Reach.any(arguments));
        }
        return invoke(targets, arguments);
    }

    private static List<Routine> withArity(List<Routine> overloads, List<Reach> arguments) {
        return overloads.stream()
                .filter(each -> each.parameters().size() == arguments.size())
                .toList();
    }

    private Reach invoke(List<Routine> targets, List<Reach> arguments) {
        return Reach.any(targets.stream()
                .map(each -> interpreter.invoke(each, arguments))
                .toList());
    }

    private Operand creation(Tokens code, int keyword) {
        int open = keyword + 2;
        while (code.is(open, ".")) {
            open += 2;
        }
        if (!code.is(open, "(")) {
            return new Operand(Reach.of(Site.creating("[]", Tokens.NONE, Tokens.NONE)), code.size());
        }
        var type = code.at(open - 1);
        var arguments = arguments(code, open);
        int end = code.after(open);
        var body = code.is(end, "{") ? code.inside(end) : Tokens.NONE;
        var value = Site.isJdkCollection(type)
                ? Reach.of(Site.creating(type, code.inside(open), body))
                        .or(Reach.any(arguments).copied())
                : Reach.of(Site.instantiating(code.is(end, "{") ? "" : type)).or(keptBy(type, arguments));
        return new Operand(value.or(variables.capturedBy(body)), code.is(end, "{") ? code.after(end) : end);
    }

    /** An object of a known class contains the arguments that it doesn't copy, and any other object may keep them. */
    private Reach keptBy(String type, List<Reach> arguments) {
        var kept = routines.isInner(type) ? Reach.of(Site.ACTOR).asKept() : Reach.NOTHING;
        kept = kept.or(invoke(routines.delegations(type, arguments.size()), arguments)
                .created()
                .asElement());
        for (int i = 0; i < arguments.size(); i++) {
            var argument = arguments.get(i);
            var held = routines.copies(type, i, arguments.size()) ? argument.copied() : argument;
            kept = kept.or(held.asKept()).or((routines.isKnown(type) ? held : held.created()).asElement());
        }
        return kept;
    }
}
