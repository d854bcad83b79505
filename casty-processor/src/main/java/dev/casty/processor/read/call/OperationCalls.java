package dev.casty.processor.read.call;

import dev.casty.processor.read.call.RefCalls.OperationCall;
import dev.casty.processor.read.call.SourceType.Form;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.Declarations;
import dev.casty.processor.read.source.SourceMember;
import dev.casty.processor.read.source.Tokens;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;

/**
 * Rewrites the calls of operations in a class's source as messages, so that an analysis needs to know only one style:
 *
 * <pre>
 * cart.add(item)               cart.ask(new CartOp.Add(item))
 * cart.send().add(item)        cart.send(new CartOp.Add(item))
 * cart.askAsync().add(item)    cart.askAsync(new CartOp.Add(item))
 * cart.ask(limit).add(item)    cart.$timeout(limit).ask(new CartOp.Add(item))
 * cart::add                    cart::ask
 * </pre>
 */
public final class OperationCalls {
    /** Replaces {@code ask} and {@code askAsync} where they only select a timeout. Like {@code once}, it sends nothing. */
    public static final String TIMEOUT = "$timeout";

    private final SourceTypes types;
    private final TypeElement topLevel;
    private final List<ActorMethods> actors;
    private final List<ActorMethods> candidates;
    private final Set<String> operationNames;

    private OperationCalls(Compilation compilation, TypeElement type, boolean includesPossible) {
        types = new SourceTypes(compilation);
        topLevel = Declarations.topLevel(type);
        var reachable = new ReachableActors(types, topLevel);
        actors = reachable.withOperations();
        candidates = includesPossible ? actors : List.of();
        operationNames = actors.stream()
                .flatMap(each -> each.operations().stream())
                .map(each -> each.getSimpleName().toString())
                .collect(Collectors.toSet());
        actors.forEach(each -> compilation.recordInput(each.actor()));
        if (!candidates.isEmpty()) {
            reachable.recordInputs();
        }
    }

    /** Returns the tokens of a class's file, after rewriting the calls whose receiver is known to be a ref. */
    public static Tokens rewriteCertain(Compilation compilation, TypeElement type) {
        return new OperationCalls(compilation, type, false).asMessages();
    }

    /**
     * Returns the calls in a class's file. One on a receiver of unknown type counts too, if it fits an operation of an
     * actor that the file can reach.
     */
    public static OperationCalls possible(Compilation compilation, TypeElement type) {
        return new OperationCalls(compilation, type, true);
    }

    /** Returns whether the rewritten source may name a record that this compilation has yet to generate. */
    public boolean awaitRecords() {
        return actors.stream().anyMatch(each -> types.compilation().names().isOutdated(each.operationsInterface()));
    }

    /** Returns the tokens of the file, in which the top-level class around the given class is rewritten. */
    public Tokens asMessages() {
        var file = types.compilation().names().sourceFiles().tokensOf(topLevel);
        if (actors.isEmpty()) {
            return file;
        }
        return replaced(
                file,
                0,
                SourceMember.ofClass(file, List.of()),
                each -> declares(each, topLevel) ? inClass(each, topLevel) : each.tokens());
    }

    private static boolean declares(SourceMember member, TypeElement type) {
        return member.kind() == SourceMember.Kind.TYPE && type.getSimpleName().contentEquals(member.name());
    }

    /** {@code members} are adjacent in {@code code}, and the first starts at an index. */
    private static Tokens replaced(
            Tokens code, int start, List<SourceMember> members, Function<SourceMember, Tokens> replacement) {
        var result = new ArrayList<>(code.slice(0, Math.min(start, code.size())).list());
        int end = start;
        for (var each : members) {
            result.addAll(replacement.apply(each).list());
            end += each.tokens().size();
        }
        result.addAll(code.from(end).list());
        return new Tokens(result);
    }

    private Tokens inClass(SourceMember declaration, TypeElement type) {
        var names = new ClassNames(types, type);
        var code = declaration.tokens();
        return replaced(
                code,
                code.find("{") + 1,
                declaration.members(),
                member -> nestedClass(member, type)
                        .map(nested -> inClass(member, nested))
                        .orElseGet(() -> inMember(member.tokens(), names)));
    }

    private static Optional<TypeElement> nestedClass(SourceMember member, TypeElement outer) {
        return ElementFilter.typesIn(outer.getEnclosedElements()).stream()
                .filter(each -> declares(member, each))
                .findFirst();
    }

    private Tokens inMember(Tokens member, ClassNames names) {
        var code = new MemberCode(member);
        var calls = new ExpressionTypes(types, names, code, candidates).refCalls();
        var edits = new HashMap<Integer, List<String>>();
        for (int at = 0; at < code.tokens().size(); at++) {
            int name = at;
            if (operationNames.contains(code.tokens().at(name))) {
                calls.operationAt(name).ifPresent(each -> replaceCall(code, name, each, edits));
            } else if (calls.formAt(name).isPresent()) {
                removeForm(code, name, edits);
            }
        }
        return new Tokens(IntStream.range(0, member.size())
                .mapToObj(at -> edits.getOrDefault(at, List.of(member.at(at))))
                .flatMap(List::stream)
                .toList());
    }

    /** The interface's qualified name is one token, so that its first part can't be mistaken for a variable. */
    private static void replaceCall(MemberCode code, int name, OperationCall call, Map<Integer, List<String>> edits) {
        var verb = call.form() == Form.ONE_WAY ? "send" : call.form() == Form.ASYNC ? "askAsync" : "ask";
        if (code.tokens().is(name - 1, "::")) {
            edits.put(code.origin(name), List.of(verb));
            return;
        }
        var record = call.actor().recordOf(call.operation());
        edits.put(
                code.origin(name),
                List.of(verb, "(", "new", record.topLevelClassName().canonicalName(), ".", record.simpleName()));
        edits.put(code.origin(code.tokens().after(name + 1) - 1), List.of(")", ")"));
    }

    private static void removeForm(MemberCode code, int name, Map<Integer, List<String>> edits) {
        if (code.tokens().is(name + 2, ")")) {
            IntStream.rangeClosed(name - 1, name + 2).forEach(at -> edits.put(code.origin(at), List.of()));
        } else {
            edits.put(code.origin(name), List.of(TIMEOUT));
        }
    }
}
