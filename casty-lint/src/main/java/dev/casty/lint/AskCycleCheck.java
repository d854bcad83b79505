package dev.casty.lint;

import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreePath;
import dev.casty.lint.source.ActorClasses;
import dev.casty.lint.source.ActorRefs;
import dev.casty.lint.source.ClassIndex;
import dev.casty.lint.source.Handler;
import dev.casty.lint.source.Names;
import dev.casty.lint.source.Operation;
import dev.casty.lint.source.RefCall;
import dev.casty.lint.source.RefClass;
import dev.casty.lint.source.Syntax;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Warns about blocking asks that deadlock: an actor that asks itself, and handlers that ask each other in a cycle. Asks
 * are collected from all classes of a compilation, and the ask that closes a cycle is reported.
 */
final class AskCycleCheck implements Check {
    private static final String CODE = "CASTY-0601";
    private static final String PIPE = "make the ask asynchronous with ctx.pipeToSelf(ref.askAsync(...), ...),";

    /** The asks in each actor's handlers, by the name of the actor's ref. */
    private final Map<String, List<Ask>> asks = new LinkedHashMap<>();

    /**
     * A blocking ask in a handler.
     *
     * @param handled the message class of the handler
     * @param bypassing the subtypes of that class that don't reach the handler
     * @param ref the ref class of the receiver
     * @param request the class of the message that is sent, and its supertypes
     * @param from the name of the handler's operation, or else of its actor
     * @param to the name of the operation that is called, or else of the receiver
     */
    private record Ask(String handled, Set<String> bypassing, String ref, Set<String> request, String from, String to) {
        boolean reaches(Ask next) {
            return request.contains(next.handled) && Collections.disjoint(request, next.bypassing);
        }
    }

    @Override
    public void check(ClassIndex index, TreePath actor, Warnings warnings) {
        checkSelfAsks(index, actor, warnings);
        ActorClasses.enclosingActor(index.trees(), actor)
                .map(ActorRefs::refOf)
                .ifPresent(own -> Handler.in(index, actor).forEach(each -> checkCycles(index, own, each, warnings)));
    }

    private static void checkSelfAsks(ClassIndex index, TreePath actor, Warnings warnings) {
        var reported = new HashSet<Tree>();
        ActorClasses.ownCode(index.trees(), actor).stream()
                .filter(each -> isPipeCallback(index, each)
                        || (each.getLeaf() instanceof MethodTree
                                && index.element(each)
                                        .filter(Handler::isCalledByRuntime)
                                        .isPresent()))
                .flatMap(code -> BlockingAsks.in(index, code).stream().filter(ask -> isSelf(index, ask.call(), code)))
                .filter(ask -> reported.add(ask.site().getLeaf()))
                .forEach(ask -> printSelfAsk(index, ask, warnings));
    }

    private static void printSelfAsk(ClassIndex index, BlockingAsks.Found ask, Warnings warnings) {
        var problem = "the actor waits for a reply from itself, which it can't send while it is waiting";
        var self = ask.call().isUnbound(index)
                ? "(self, value) -> self"
                : ask.call().refText(index);
        ask.call()
                .operation()
                .ifPresentOrElse(
                        operation -> warnings.print(
                                CODE,
                                ask.site(),
                                "this call of " + operation.label() + " is an ask, so " + problem,
                                List.of(
                                        "use " + self + ".send()." + operation.call() + ", which doesn't wait,",
                                        "or call the method " + operation.call() + " directly")),
                        () -> warnings.print(
                                CODE, ask.site(), problem, List.of(PIPE, "or call the handler's method directly")));
    }

    private static boolean isPipeCallback(ClassIndex index, TreePath code) {
        return (code.getLeaf() instanceof LambdaExpressionTree || RefCall.isOperation(index, code))
                && Callbacks.isCallback(code)
                && index.isContextCall(Syntax.parent(code), "pipeToSelf");
    }

    /** The first parameter of a {@code pipeToSelf} callback is the actor's own ref. */
    private static boolean isSelf(ClassIndex index, RefCall call, TreePath code) {
        if (call.tree().getLeaf() == code.getLeaf() && call.isUnbound(index)) {
            return true;
        }
        var value = index.resolve(call.ref());
        if (Syntax.methodName(value).equals("self")) {
            return index.isMemberOf(value, Names.CONTEXT);
        }
        return code.getLeaf() instanceof LambdaExpressionTree lambda
                && lambda.getParameters().stream()
                        .limit(1)
                        .flatMap(self -> index.element(new TreePath(code, self)).stream())
                        .anyMatch(self -> self.equals(index.trees().getElement(value)));
    }

    private void checkCycles(ClassIndex index, String own, Handler handler, Warnings warnings) {
        var from = handler.operation().map(Operation::label).orElseGet(() -> label(own));
        for (var found : BlockingAsks.in(index, handler.method())) {
            var call = found.call();
            var ref = call.refWithOperations(index)
                    .map(RefClass::name)
                    .or(() -> index.type(call.ref()).map(Names::of));
            var request = call.operation()
                    .map(each -> each.message().asType())
                    .or(() -> index.type(call.payload().getFirst()))
                    .map(Names::supertypes);
            // An ask to the actor's own class usually goes to another instance.
            if (ref.isPresent() && request.isPresent() && !ref.get().equals(own)) {
                var to = call.operation().map(Operation::label).orElseGet(() -> label(ref.get()));
                var ask = new Ask(
                        Names.of(handler.message()),
                        handler.bypassingOperations(index),
                        ref.get(),
                        request.get(),
                        from,
                        to);
                asks.computeIfAbsent(own, _ -> new ArrayList<>()).add(ask);
                cycleThrough(ask)
                        .ifPresent(cycle -> warnings.print(
                                CODE,
                                found.site(),
                                "blocking asks form a cycle and can deadlock: " + String.join(" -> ", cycle),
                                alternatives(index, call)));
            }
        }
    }

    private static List<String> alternatives(ClassIndex index, RefCall call) {
        var ref = call.refText(index);
        return call.operation()
                .map(each -> List.of(
                        "make the ask asynchronous with ctx.pipeToSelf(" + ref + ".askAsync()." + each.call()
                                + ", ...),",
                        "or use " + ref + ".send()." + each.call() + " instead"))
                .orElse(List.of(PIPE, "or use send(...) instead"));
    }

    /** Returns the actors or operations of a cycle that contains an ask. It ends at the actor where it starts. */
    private Optional<List<String>> cycleThrough(Ask last) {
        for (var each : asks.entrySet()) {
            for (var first : each.getValue()) {
                var chain = new ArrayList<Ask>();
                if (leadsTo(each.getKey(), first, chain, new HashSet<>()) && chain.contains(last)) {
                    return Optional.of(Stream.concat(
                                    Stream.of(first.from()), chain.stream().map(Ask::to))
                            .toList());
                }
            }
        }
        return Optional.empty();
    }

    /** Returns whether an ask leads to an ask of {@code target}. If so, the chain holds the asks in between. */
    private boolean leadsTo(String target, Ask ask, List<Ask> chain, Set<Ask> seen) {
        chain.add(ask);
        if (ask.ref().equals(target)) {
            return true;
        }
        if (seen.add(ask)) {
            for (var each : asks.getOrDefault(ask.ref(), List.of())) {
                if (ask.reaches(each) && leadsTo(target, each, chain, seen)) {
                    return true;
                }
            }
        }
        chain.removeLast();
        return false;
    }

    private static String label(String ref) {
        return ref.substring(ref.lastIndexOf('.') + 1).replaceFirst("Ref$", "");
    }
}
