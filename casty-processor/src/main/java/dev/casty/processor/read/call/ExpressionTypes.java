package dev.casty.processor.read.call;

import dev.casty.processor.read.call.LocalVariables.Inferred;
import dev.casty.processor.read.call.LocalVariables.Initialized;
import dev.casty.processor.read.call.LocalVariables.LambdaParameter;
import dev.casty.processor.read.call.LocalVariables.LoopVariable;
import dev.casty.processor.read.call.LocalVariables.Typed;
import dev.casty.processor.read.call.MemberCode.Range;
import dev.casty.processor.read.call.SourceType.ArrayOf;
import dev.casty.processor.read.call.SourceType.Declared;
import dev.casty.processor.read.call.SourceType.Form;
import dev.casty.processor.read.call.SourceType.OperationRecord;
import dev.casty.processor.read.call.SourceType.Other;
import dev.casty.processor.read.call.SourceType.Ref;
import dev.casty.processor.read.source.Tokens;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.lang.model.SourceVersion;

/** Infers the types of the expressions in one member. It reads an expression backwards, from its last token. */
final class ExpressionTypes {
    private final SourceTypes types;
    private final MemberTypes members;
    private final ClassNames names;
    private final MemberCode code;
    private final Tokens tokens;
    private final RefCalls refCalls;
    private final Map<Integer, SourceType> byEnd = new HashMap<>();

    /** An expression of unknown type counts as the ref of one of the {@code candidates} if it is used like one. */
    ExpressionTypes(SourceTypes types, ClassNames names, MemberCode code, List<ActorMethods> candidates) {
        this.types = types;
        this.names = names;
        this.code = code;
        members = new MemberTypes(types);
        tokens = code.tokens();
        refCalls = new RefCalls(types, code, this, candidates);
    }

    RefCalls refCalls() {
        return refCalls;
    }

    /** Returns the type of a whole expression, which may have operators. */
    SourceType of(Range range) {
        var expression = tokens.slice(range.from(), Math.min(range.to(), tokens.size()));
        int afterCast = expression.after(0);
        if (expression.find("?", "->", "::") < expression.size()) {
            return Other.UNKNOWN;
        } else if (expression.is(0, "(") && (expression.isWord(afterCast) || expression.is(afterCast, "("))) {
            return names.written(code.originalFrom(range.from() + 1));
        }
        return before(range.to());
    }

    /** Returns the type of the operand that ends before an index. */
    SourceType before(int end) {
        var known = byEnd.putIfAbsent(end, Other.UNKNOWN); // ends a recursion in erroneous code
        if (known != null) {
            return known;
        }
        var type = endingAt(end - 1);
        byEnd.put(end, type);
        return type;
    }

    private SourceType endingAt(int last) {
        int open = code.enclosing(last);
        if (tokens.isWord(last)) {
            return tokens.is(last - 1, ".") ? selected(last) : simpleName(last);
        } else if (tokens.is(last, ")") && open >= 0) {
            return tokens.isWord(open - 1)
                            && !SourceVersion.isKeyword(tokens.at(open - 1))
                            && !tokens.is(open - 1, "yield")
                    ? invocation(open - 1)
                    : of(new Range(open + 1, last));
        } else if (tokens.is(last, "]") && open >= 0) {
            return before(open) instanceof ArrayOf(var component) ? component : Other.UNKNOWN;
        }
        return tokens.is(last, "}") ? Other.UNKNOWN : Other.PLAIN;
    }

    private SourceType simpleName(int at) {
        if (tokens.is(at, "this", "super")) {
            return names.self();
        }
        var field = names.field(tokens.at(at));
        var local = new LocalVariables(code).find(at);
        if (local.isEmpty()) {
            return field.orElseGet(() -> className(at));
        }
        var type = variable(local.get().source());
        return local.get().isInScope() || field.orElse(type).equals(type) ? type : Other.UNKNOWN;
    }

    private SourceType className(int last) {
        var type = names.named(tokens.slice(code.startOfName(last), last + 1), List.of());
        return type instanceof Ref ref && ref.form() == Form.BLOCKING ? ref.in(Form.STATIC) : type;
    }

    private SourceType variable(LocalVariables.Source source) {
        return switch (source) {
            case Typed(int start) -> names.written(code.originalFrom(start));
            case Initialized(var value) -> of(value);
            case LoopVariable(var container) -> members.element(of(container));
            case LambdaParameter lambda -> lambdaParameter(lambda);
            case Inferred _ -> Other.UNKNOWN;
        };
    }

    private SourceType lambdaParameter(LambdaParameter lambda) {
        int open = code.enclosing(lambda.start());
        if (!tokens.is(open, "(") || !tokens.isWord(open - 1) || !(receiverOf(open - 1) instanceof Declared receiver)) {
            return Other.UNKNOWN;
        }
        var arguments = code.arguments(open);
        return IntStream.range(0, arguments.size())
                .filter(at -> arguments.get(at).from() == lambda.start())
                .mapToObj(at ->
                        members.lambdaParameter(receiver, tokens.at(open - 1), arguments.size(), at, lambda.index()))
                .findFirst()
                .orElse(Other.UNKNOWN);
    }

    /** Returns the type of a field or class after a dot. */
    private SourceType selected(int name) {
        if (tokens.is(name - 2, "this", "super")) {
            return names.field(tokens.at(name)).orElse(Other.UNKNOWN);
        }
        var type = before(name - 1) instanceof Declared receiver
                ? members.field(receiver, tokens.at(name))
                : Other.UNKNOWN;
        return type == Other.UNKNOWN && Character.isUpperCase(tokens.at(name).charAt(0)) ? className(name) : type;
    }

    private SourceType invocation(int name) {
        int start = code.startOfName(name);
        if (tokens.is(start - 1, "new")) {
            return names.written(code.originalFrom(start));
        }
        var onRef = refCalls.resultOf(name);
        if (onRef.isPresent()) {
            return onRef.get();
        }
        var arguments = code.arguments(name + 1);
        return switch (receiverOf(name)) {
            case Declared receiver ->
                members.result(receiver, tokens.at(name), arguments.size(), at -> of(arguments.get(at)));
            case OperationRecord record -> new ActorMethods(types, record.actor()).component(record, tokens.at(name));
            case ArrayOf array -> array; // clone()
            case Ref _ -> Other.PLAIN;
            case Other other -> other;
        };
    }

    private SourceType receiverOf(int method) {
        if (tokens.is(method - 1, ".") && !tokens.is(method - 2, "this", "super")) {
            return before(method - 1);
        }
        return names.holderOfMethod(tokens.at(method))
                .<SourceType>map(each -> each)
                .orElse(Other.UNKNOWN);
    }
}
