package dev.casty.processor.read.flow;

import dev.casty.processor.read.source.ClassSource;
import dev.casty.processor.read.source.SourceMember;
import dev.casty.processor.read.source.Tokens;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Runs an actor's code abstractly: each expression evaluates to a {@link Reach} instead of a value. Every statement
 * runs once, in source order, whatever the conditions and loops around it, and the actor's own methods are inlined.
 */
final class Interpreter {
    private static final int MAX_CALL_DEPTH = 5;
    private static final int MAX_CALLS = 500;

    private static final Pattern JDK_COLLECTION = Pattern.compile("(Linked|Concurrent|Identity)?Hash(Map|Set)"
            + "|(Tree|Enum|ConcurrentSkipList)(Map|Set)|(CopyOnWrite)?ArrayList|LinkedList|ArrayDeque|PriorityQueue");

    /** An expression with one of these operators has a primitive or a string as its value. */
    private static final String[] OPERATORS = {"==", "!=", "instanceof", "+", "-", "*", "/", "&", "|", "!", "<", ">"};

    private final ClassSource source;
    private final List<SourceMember> methods;
    private final Fields fields;
    private final Deque<SourceMember> callStack = new ArrayDeque<>();
    private Map<String, Reach> locals = new HashMap<>();
    private int calls;

    Interpreter(ClassSource source, List<SourceMember> methods, Fields fields) {
        this.source = source;
        this.methods = methods;
        this.fields = fields;
    }

    void construct() {
        for (var each : source.initializers()) {
            var code = each.tokens().simplified();
            if (code.is(0, "{")) {
                block(code.inside(0));
            } else {
                code.slice(0, code.find(";")).splitAtCommas().forEach(this::initialize);
            }
            locals.clear();
        }
        source.constructors().forEach(each -> invoke(each, List.of()));
        fields.exit();
    }

    private void initialize(Tokens declarator) {
        int equals = declarator.find("=");
        if (equals < declarator.size() && fields.contains(declarator.at(equals - 1))) {
            fields.assign(declarator.at(equals - 1), valueAfter(declarator, equals));
        }
    }

    void run(SourceMember method) {
        invoke(method, List.of());
        fields.exit();
    }

    private Reach invoke(SourceMember method, List<Reach> arguments) {
        if (callStack.contains(method) || callStack.size() == MAX_CALL_DEPTH || ++calls > MAX_CALLS) {
            return Reach.NOTHING;
        }
        var callers = locals;
        locals = new HashMap<>();
        var parameters = method.parameters();
        for (int i = 0; i < parameters.size(); i++) {
            var argument = i < arguments.size() ? arguments.get(i) : Reach.NOTHING;
            locals.put(parameters.get(i), orElse(argument, Site.unknown()));
        }
        callStack.push(method);
        var result = block(method.body());
        callStack.pop();
        locals = callers;
        return result;
    }

    // ---- statements

    /** Runs statements, and returns what they return or yield. */
    private Reach block(Tokens code) {
        var result = Reach.NOTHING;
        for (var rest = code; rest.size() > 0; ) {
            int end = rest.find(";", "{");
            boolean isCompound = rest.is(end, "{") && rest.find("=", "return") > end;
            end = isCompound ? end : rest.find(";");
            result = result.or(statement(rest.slice(0, end)));
            if (isCompound) {
                result = result.or(block(rest.inside(end)));
            }
            rest = rest.slice(Math.min(rest.after(end), rest.size()), rest.size());
        }
        return result;
    }

    private Reach statement(Tokens code) {
        if (code.is(0, "else", "case", "default", "catch")) {
            mayExit(); // the alternative before this one is complete
        }
        int keyword = code.find("return", "yield");
        if (keyword == code.size()) {
            code.splitAtCommas().forEach(this::evaluate);
            return Reach.NOTHING;
        }
        var result = evaluate(code.slice(keyword + 1, code.size()));
        mayExit();
        return result;
    }

    private void mayExit() {
        if (callStack.size() == 1) {
            fields.exit();
        }
    }

    // ---- expressions

    private Reach evaluate(Tokens code) {
        int operator = code.find("=", "?", "->");
        if (code.is(operator, "=") && !code.is(operator - 1, "<", ">")) {
            var value = valueAfter(code, operator);
            assign(code.slice(0, operator), value);
            return value;
        }
        if (operator == code.size()) {
            return operands(code);
        }
        var rest = code.slice(operator + 1, code.size());
        if (!code.is(operator, "->")) {
            operands(code.slice(0, operator));
            return evaluate(rest);
        }
        return evaluate(rest).or(captured(rest));
    }

    private Reach valueAfter(Tokens code, int equals) {
        var expression = code.slice(equals + 1, code.size());
        return orElse(evaluate(expression), Site.resultOf(expression));
    }

    private static Reach orElse(Reach value, Site site) {
        return value.same().isEmpty() ? value.or(Reach.of(site)) : value;
    }

    /** A lambda or an anonymous class keeps the local variables that it uses, but reads fields when it runs. */
    private Reach captured(Tokens body) {
        return body.list().stream()
                .map(each -> locals.getOrDefault(each, Reach.NOTHING).asKept())
                .reduce(Reach.NOTHING, Reach::or);
    }

    /** {@code target} ends with the variable, and may start with a type or with the header of a statement. */
    private void assign(Tokens target, Reach value) {
        int last = target.size() - 1;
        var name = target.at(last);
        boolean isField = target.is(last - 1, ".") && target.is(last - 2, "this", "super");
        if (!isField && (target.is(last - 1, ".") || target.is(last, "]"))) {
            int start = Math.min(target.find(".", "["), last) - 1;
            add(variableAt(target, start), target.is(last, "]") ? value.asElement() : value.asKept());
        } else if (isField || isField(name) && !isDeclaration(target)) {
            if (fields.contains(name)) {
                fields.assign(name, value);
            }
        } else {
            locals.put(name, value);
        }
    }

    private static boolean isDeclaration(Tokens target) {
        int type = target.size() - 2;
        return target.is(type, "]") || target.isWord(type) && !target.is(type, "else");
    }

    private boolean isField(String name) {
        return fields.contains(name) && !locals.containsKey(name);
    }

    /** A variable is a field's name, a local variable's name, or neither. */
    private record Variable(String name, boolean isField) {}

    private Variable variableAt(Tokens code, int index) {
        return code.is(index, "this", "super") && code.is(index + 1, ".")
                ? new Variable(code.at(index + 2), true)
                : new Variable(code.at(index), isField(code.at(index)));
    }

    private void add(Variable variable, Reach gain) {
        if (!variable.isField()) {
            locals.computeIfPresent(variable.name(), (name, value) -> value.or(gain));
        } else if (fields.contains(variable.name())) {
            fields.add(variable.name(), gain);
        }
    }

    /** Evaluates each operand with its calls and field accesses. */
    private Reach operands(Tokens code) {
        var result = Reach.NOTHING;
        for (int index = 0; index < code.size(); ) {
            var operand = selectors(code, primary(code, index), variableAt(code, index));
            result = result.or(operand.value());
            index = operand.end();
        }
        return code.find(OPERATORS) < code.size() ? Reach.NOTHING : result;
    }

    private record Operand(Reach value, int end) {}

    private Operand primary(Tokens code, int index) {
        if (code.is(index, "(", "{")) {
            var inside = code.inside(index);
            return new Operand(code.is(index, "(") ? evaluate(inside) : block(inside), code.after(index));
        }
        if (code.is(index, "new")) {
            return creation(code, index);
        }
        var variable = variableAt(code, index);
        int end = code.is(index, "this", "super") && code.is(index + 1, ".") ? index + 3 : index + 1;
        if (code.isWord(index) && code.is(end, "(")) {
            return new Operand(callOwn(variable.name(), arguments(code, end)), code.after(end));
        }
        if (variable.name().equals("this")) {
            return new Operand(Reach.of(Site.ACTOR), end);
        }
        return new Operand(
                variable.isField() ? fields.get(variable.name()) : locals.getOrDefault(variable.name(), Reach.NOTHING),
                end);
    }

    private Operand selectors(Tokens code, Operand primary, Variable variable) {
        var value = primary.value();
        int index = primary.end();
        while (code.is(index, ".", "::", "[")) {
            var owner = code.at(index - 1);
            var member = code.at(index + 1);
            if (code.is(index, "[")) {
                value = value.element();
                index = code.after(index);
            } else if (code.is(index, ".") && code.is(index + 2, "(")) {
                value = call(variable, owner, value, member, arguments(code, index + 2));
                index = code.after(index + 2);
            } else if (member.equals("new") && JDK_COLLECTION.matcher(owner).matches()) {
                value = Reach.of(Site.creating(owner, code.slice(0, 0)));
                index += 2;
            } else {
                value = code.is(index, "::") ? value.asKept() : value.exposed();
                index += 2;
            }
        }
        return new Operand(value, index);
    }

    private List<Reach> arguments(Tokens code, int open) {
        return code.inside(open).splitAtCommas().stream().map(this::evaluate).toList();
    }

    private static Reach any(List<Reach> alternatives) {
        return alternatives.stream().reduce(Reach.NOTHING, Reach::or);
    }

    /** {@code owner} is the token before the dot, which is a class name if the method is static. */
    private Reach call(Variable variable, String owner, Reach receiver, String method, List<Reach> arguments) {
        if (owner.equals("EnumSet")) {
            return Reach.of(Site.creating(owner, new Tokens(List.of())));
        }
        if ((method.equals("become") || method.equals("replace")) && arguments.size() == 1) {
            fields.add(Fields.BEHAVIORS, any(arguments).asElement());
            return Reach.NOTHING;
        }
        var call = Call.of(method);
        add(variable, call.gain(any(arguments)));
        return call.result(receiver, any(arguments));
    }

    /** Calls a method without a receiver, which may also be a constructor, an imported method or a keyword. */
    private Reach callOwn(String name, List<Reach> arguments) {
        boolean isConstructor = name.equals("this") || name.equals("super");
        var targets = (isConstructor ? source.constructors() : methods)
                .stream()
                        .filter(each -> isConstructor || each.name().equals(name))
                        .filter(each -> each.parameters().size() == arguments.size())
                        .toList();
        return targets.isEmpty()
                ? Call.of(name).result(Reach.NOTHING, any(arguments))
                : any(targets.stream().map(each -> invoke(each, arguments)).toList());
    }

    private Operand creation(Tokens code, int keyword) {
        int open = keyword + 2;
        while (code.is(open, ".")) {
            open += 2;
        }
        if (!code.is(open, "(")) {
            return new Operand(Reach.of(Site.creating("[]", code.slice(0, 0))), code.size());
        }
        var type = code.at(open - 1);
        var arguments = any(arguments(code, open));
        var value = JDK_COLLECTION.matcher(type).matches()
                ? Reach.of(Site.creating(type, code.inside(open))).or(arguments.copied())
                : object(type, arguments);
        int end = code.after(open);
        return code.is(end, "{")
                ? new Operand(value.or(captured(code.inside(end))), code.after(end))
                : new Operand(value, end);
    }

    /** An object keeps its constructor's arguments, unless that constructor is known to create copies. */
    private Reach object(String type, Reach arguments) {
        var nested = source.nestedTypes().stream()
                .filter(each -> each.name().equals(type))
                .findFirst();
        var actor = nested.filter(ClassSource::isInner).isPresent() ? Reach.of(Site.ACTOR) : Reach.NOTHING;
        boolean copies = nested.stream()
                .flatMap(each -> each.members().stream())
                .filter(each -> each.name().equals(type)
                        || each.tokens().is(each.tokens().find("{") - 1, type))
                .flatMap(each -> each.tokens().list().stream())
                .anyMatch(each -> Call.of(each) == Call.COPY
                        || JDK_COLLECTION.matcher(each).matches());
        return copies
                ? actor.asKept()
                : actor.or(arguments)
                        .asKept()
                        .or(arguments.select(Site::isCreation).asElement());
    }
}
