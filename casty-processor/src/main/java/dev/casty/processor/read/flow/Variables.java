package dev.casty.processor.read.flow;

import dev.casty.processor.read.source.Tokens;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/** The variables that one invocation of a method sees: its own, and the actor's fields. */
final class Variables {
    /** A name in the source, which may also be that of a class or of something else that is not a known variable. */
    record Variable(String name, boolean isField) {}

    private final Fields fields;
    private final Map<String, Reach> locals = new HashMap<>();

    Variables(Fields fields) {
        this.fields = fields;
    }

    /** Resolves the name at an index, which may start with {@code this}. */
    Variable at(Tokens code, int index) {
        return code.is(index, "this", "super") && code.is(index + 1, ".")
                ? new Variable(code.at(index + 2), true)
                : new Variable(code.at(index), isField(code.at(index)));
    }

    private boolean isField(String name) {
        return fields.contains(name) && !locals.containsKey(name);
    }

    Reach get(Variable variable) {
        return variable.isField() ? fields.get(variable.name()) : locals.getOrDefault(variable.name(), Reach.NOTHING);
    }

    void declare(String name, Reach value) {
        locals.put(name, value);
    }

    /** Evaluates the body of a lambda, whose parameter may hide a field. */
    Reach with(String parameter, Reach value, Supplier<Reach> body) {
        locals.put(parameter, value);
        var result = body.get();
        locals.remove(parameter);
        return result;
    }

    /** {@code target} ends with the variable, or with a part of it, and may start with a type. */
    void assign(Tokens target, Reach value) {
        int last = target.size() - 1;
        var name = target.at(last);
        boolean isQualified = target.is(last - 1, ".") && target.is(last - 2, "this", "super");
        boolean isDeclaration = target.is(last - 1, "]") || target.isWord(last - 1);
        if (!isQualified && (target.is(last - 1, ".") || target.is(last, "]"))) {
            add(at(target, 0), target.is(last, "]") ? value.asElement() : value.asKept());
        } else if (!isQualified && (isDeclaration || !isField(name))) {
            declare(name, value);
        } else if (fields.contains(name)) {
            fields.assign(name, value);
        }
    }

    /** Makes more objects reachable from a variable. */
    void add(Variable variable, Reach gain) {
        if (!variable.isField()) {
            locals.computeIfPresent(variable.name(), (name, value) -> value.or(gain));
        } else if (fields.contains(variable.name())) {
            fields.add(variable.name(), gain);
        }
    }

    /** A lambda or an anonymous class keeps the local variables that it uses, but reads fields when it runs. */
    Reach capturedBy(Tokens body) {
        return Reach.any(body.list().stream()
                .map(each -> locals.getOrDefault(each, Reach.NOTHING).asKept())
                .toList());
    }
}
