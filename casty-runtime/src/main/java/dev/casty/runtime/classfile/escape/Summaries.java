package dev.casty.runtime.classfile.escape;

import static dev.casty.runtime.classfile.escape.Origins.NONE;
import static dev.casty.runtime.classfile.escape.Origins.OPERANDS;
import static dev.casty.runtime.classfile.escape.Origins.UNKNOWN;

import dev.casty.runtime.classfile.ClassFile.MethodRef;
import dev.casty.runtime.classfile.ClassFiles;
import dev.casty.runtime.classfile.Descriptors;
import dev.casty.runtime.classfile.Instruction.Dispatch;
import dev.casty.runtime.classfile.Instruction.Invoke;
import dev.casty.runtime.classfile.Method;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Computes what methods and calls do with one field of an actor.
 *
 * <p>A call with a single possible target is followed into that method. Any other call leaks its operands, and may run
 * each method or lambda of the {@link ActorCode} that has its name, or that implements the type of one of its
 * parameters. A recursive call gets the summary that is known so far, so the computation repeats until none grows.
 */
final class Summaries {
    private static final int MAX_CALL_DEPTH = 64;
    private static final int MAX_METHODS = 10_000;

    private static final Summary OPAQUE = new Summary(OPERANDS, NONE, UNKNOWN);

    /** These only format their arguments. */
    private static final Set<String> LOGGERS = Set.of("org/slf4j/Logger", "org/apache/logging/log4j/Logger");

    private final ActorCode code;
    private final String field;

    private final Map<MethodRef, Summary> known = new HashMap<>();
    private final Map<Invoke, Summary> unfollowedCalls = new HashMap<>();
    private final Set<MethodRef> visited = new HashSet<>();
    private final Set<MethodRef> running = new HashSet<>();
    private final Set<MethodRef> recursive = new HashSet<>();
    private boolean mustRepeat;

    Summaries(ActorCode code, String field) {
        this.code = code;
        this.field = field;
    }

    /**
     * Returns the effects of one call from outside to any of these methods.
     *
     * @throws IllegalStateException if the code is too large to analyze
     */
    Summary ofEntryPoints(List<Method> methods) {
        Summary all;
        do {
            mustRepeat = false;
            visited.clear();
            unfollowedCalls.clear();
            all = fromOutside(methods.stream().map(this::of));
        } while (mustRepeat);
        return all;
    }

    private static Summary fromOutside(Stream<Summary> callees) {
        return callees.map(Summary::whenCalledFromOutside).reduce(Summary.NO_EFFECT, Summary::or);
    }

    private Summary of(Method method) {
        var ref = method.ref();
        var before = known.getOrDefault(ref, Summary.NO_EFFECT);
        if (!visited.add(ref)) {
            if (running.contains(ref)) {
                recursive.add(ref);
            }
            return before;
        } else if (running.size() >= MAX_CALL_DEPTH || visited.size() > MAX_METHODS) {
            throw new IllegalStateException("the code of " + code.actor + " is too large to analyze");
        }
        running.add(ref);
        var flow = new MethodFlow(code, field, this, code.files.bodyOf(method));
        var summary = before.or(flow.summarize(method.operandTypes()));
        running.remove(ref);
        known.put(ref, summary);
        mustRepeat |= recursive.contains(ref) && !summary.equals(before);
        return summary;
    }

    Summary ofCall(Invoke call, List<Origins> operands) {
        var target = resolve(call);
        if (target.filter(each -> ActorCode.isCasty(each.owner().name())).isPresent()) {
            return OPAQUE; // Casty runs callbacks in later turns
        }
        var followed = target.filter(each -> isOnlyTarget(call, each) && isRelevant(each, operands));
        return followed.isPresent() ? of(followed.get()) : ofUnfollowed(call);
    }

    private Optional<Method> resolve(Invoke call) {
        var method = call.method();
        return code.files.resolve(isToActor(call) ? code.actor : method.owner(), method);
    }

    /** Newer compilers call a private method virtually, but a subclass's method of that name doesn't override it. */
    private boolean isToActor(Invoke call) {
        var method = call.method();
        return call.dispatch() == Dispatch.VIRTUAL
                && code.isActorOrSuperclass(method.owner())
                && code.files
                        .resolve(method.owner(), method)
                        .map(each -> each.member().isOverridable())
                        .orElse(true);
    }

    private boolean isOnlyTarget(Invoke call, Method method) {
        return method.hasCode()
                && (call.dispatch() != Dispatch.VIRTUAL
                        || !method.member().isOverridable()
                        || method.owner().isFinal()
                        || isToActor(call));
    }

    private boolean isRelevant(Method method, List<Origins> operands) {
        return operands.stream().anyMatch(each -> !each.without(UNKNOWN).isEmpty())
                || JdkCalls.isCollection(Descriptors.returnType(method.member().descriptor()))
                || code.contains(method.owner());
    }

    private Summary ofUnfollowed(Invoke call) {
        var summary = unfollowedCalls.get(call);
        if (summary == null) {
            summary = ownEffects(call).or(fromOutside(callbacks(call)).whenRepeated());
            unfollowedCalls.put(call, summary);
        }
        return summary;
    }

    private Summary ownEffects(Invoke call) {
        var owner = call.method().owner();
        if (ClassFiles.isJdk(owner)) {
            return JdkCalls.of(call);
        }
        if (LOGGERS.contains(owner)) {
            return new Summary(NONE, NONE, UNKNOWN);
        }
        // An inherited or default method of the actor, whose code is among the callbacks.
        boolean keepsReceiver = call.dispatch() != Dispatch.STATIC && code.isActorType(Descriptors.ofClass(owner));
        return keepsReceiver ? new Summary(OPERANDS.without(Origins.operand(0)), NONE, UNKNOWN) : OPAQUE;
    }

    /** Returns the summaries of the actor's code that an unfollowed call may run. */
    private Stream<Summary> callbacks(Invoke call) {
        var called = call.method();
        boolean isVirtual = call.dispatch() == Dispatch.VIRTUAL;
        var parameters = Descriptors.parameterSlots(called.descriptor());
        if (!isVirtual && parameters.stream().allMatch(each -> each.length() == 1 || JdkCalls.mayBeCollection(each))) {
            return Stream.empty();
        }
        var methods =
                code.methods().filter(each -> (isVirtual && each.matches(called)) || implementsAny(each, parameters));
        var lambdas = code.lambdas().stream()
                .filter(each -> (isVirtual && each.name().equals(called.name()))
                        || parameters.contains(Descriptors.returnType(each.descriptor())))
                .flatMap(each -> resolve(each.body()).stream())
                .filter(each -> each.hasCode() && code.contains(each.owner()));
        return Stream.concat(methods, lambdas).map(this::of);
    }

    private static boolean implementsAny(Method method, List<String> types) {
        return !method.member().isStatic()
                && !method.ref().isConstructor()
                && method.owner().interfaces().map(Descriptors::ofClass).anyMatch(types::contains);
    }
}
