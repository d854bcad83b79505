package dev.casty.processor.read.saga;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.SagaModel;
import dev.casty.processor.model.StepEffects;
import dev.casty.processor.model.StepEffects.Trait;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.saga.MethodEffects.Send;
import dev.casty.processor.read.saga.Occurrences.Count;
import dev.casty.processor.read.source.SourceMember;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

/**
 * Determines how a step takes effect. Without any source, as in Kotlin, the parameters decide.
 *
 * <p>Declarations decide how a step is undone. The traits only lead to warnings and reports, so they need evidence. The
 * exception is {@link Trait#IS_TRANSPARENT}, which saves a commit, and therefore needs proof.
 */
public final class EffectsReader {
    private final Compilation compilation;
    private final SagaSource source;
    private final Receivers receivers;
    private final Refusals refusals;
    private final HiddenCode hiddenCode;
    private final List<VariableElement> injected;
    private final List<MethodEffects> resultHandlers;

    /** The components of the records that the saga's fields hold. */
    private final Set<String> accessors = new HashSet<>();

    public EffectsReader(Compilation compilation, SagaSource source, TypeElement saga) {
        this.compilation = compilation;
        this.source = source;
        receivers = new Receivers(compilation, saga, source);
        refusals = new Refusals(compilation);
        hiddenCode = new HiddenCode(compilation, saga);
        injected = ElementFilter.constructorsIn(saga.getEnclosedElements()).stream()
                .flatMap(each -> provided(each).stream())
                .toList();
        var onResult = source.methods().stream()
                .filter(each -> each.hasAnnotation("OnResult"))
                .toList();
        resultHandlers = effects(source.calledFrom(onResult), List.of());
        var seen = new HashSet<TypeElement>();
        ElementFilter.fieldsIn(saga.getEnclosedElements()).forEach(each -> addAccessors(each.asType(), seen));
    }

    private void addAccessors(TypeMirror type, Set<TypeElement> seen) {
        for (var record : compilation.classOf(type).filter(seen::add).stream().toList()) {
            for (var each : record.getRecordComponents()) {
                accessors.add(each.getSimpleName().toString());
                addAccessors(each.asType(), seen);
            }
        }
    }

    /** {@code undo} is the name of the step's undo method, or an empty string. */
    public StepEffects read(ExecutableElement step, boolean takesContext, String undo) {
        var code = source.calledFrom(step.getSimpleName().toString());
        if (code.isEmpty()) {
            return fromParameters(step, takesContext);
        }
        var methods = effects(code, provided(step));
        boolean usesActors = any(methods, MethodEffects::usesActors);
        boolean isExternal = !provided(step).isEmpty() || any(methods, MethodEffects::isExternal);
        var traits = traits(step, code);
        add(
                traits,
                Trait.INVOKES_ITS_UNDO,
                code.stream().anyMatch(each -> each.name().equals(undo)));
        // isExternal takes a method of a persisted value for a pure one, which it may not be.
        add(
                traits,
                Trait.IS_TRANSPARENT,
                usesActors
                        && !isExternal
                        && !any(methods, each -> each.passesContext() || !each.callsOnlyKnownMethods(accessors))
                        && methods.stream().allMatch(each -> each.usesOnly(hiddenCode::isAbsentFrom)));
        // The calls that an @OnResult method makes belong to the step too.
        boolean isComplete = !any(methods, each -> each.emits() || each.passesContext())
                && !(traits.contains(Trait.CALLS) && any(resultHandlers, MethodEffects::usesActors));
        return new StepEffects(
                Set.copyOf(traits),
                isComplete ? refs(methods, each -> Stream.concat(each.calls(), each.deliveries())) : List.of(),
                refusers(methods, MethodEffects::deliveries),
                refusers(methods, MethodEffects::unawaited));
    }

    private StepEffects fromParameters(ExecutableElement step, boolean takesContext) {
        boolean takesService = !provided(step).isEmpty();
        var traits = EnumSet.noneOf(Trait.class);
        add(traits, Trait.MESSAGES_ACTORS, takesContext);
        add(traits, Trait.USES_SERVICE, takesService);
        add(traits, Trait.MAY_MAKE_REQUEST, takesService);
        return new StepEffects(Set.copyOf(traits), List.of(), List.of(), List.of());
    }

    private Set<Trait> traits(ExecutableElement step, List<SourceMember> code) {
        var name = step.getSimpleName().toString();
        var provided = provided(step);
        var methods = effects(code, provided);
        var services = Stream.concat(provided.stream(), methods.stream().flatMap(MethodEffects::injectedFields))
                .filter(each -> !InertCode.isValue(each.asType()))
                .flatMap(each -> compilation.classOf(each.asType()).stream())
                .distinct()
                .toList();
        var calls = new Occurrences(source, each -> effects(each, provided)::isCall).in(name);
        var requests = new Occurrences(source, each -> effects(each, provided)::isService).in(name);
        var asks = new Occurrences(source, each -> effects(each, provided)::isSeparateRequest).in(name);
        boolean delivers = any(methods, each -> each.deliveries().findAny().isPresent());
        var traits = EnumSet.noneOf(Trait.class);
        add(traits, Trait.CALLS, calls != Count.NEVER);
        boolean callsAgain = calls != Count.NEVER
                && any(resultHandlers, each -> each.calls().findAny().isPresent());
        add(traits, Trait.CALLS_SEVERAL, calls.compareTo(Count.ONCE) > 0 || callsAgain);
        add(traits, Trait.DELIVERS, delivers);
        add(
                traits,
                Trait.MESSAGES_ACTORS,
                calls != Count.NEVER || delivers || any(methods, MethodEffects::passesContext));
        add(traits, Trait.ASKS, any(methods, each -> each.asks().findAny().isPresent()));
        add(traits, Trait.ASKS_SEVERAL, asks.compareTo(Count.ONCE) > 0);
        add(traits, Trait.RUNS_TRANSACTION, any(methods, MethodEffects::asksInTransaction));
        add(
                traits,
                Trait.RUNS_ONLY_A_TRANSACTION,
                traits.contains(Trait.RUNS_TRANSACTION)
                        && any(methods, MethodEffects::usesRequestId)
                        && !traits.contains(Trait.ASKS_SEVERAL)
                        && calls == Count.NEVER
                        && services.isEmpty());
        add(traits, Trait.USES_REQUEST_ID, any(methods, MethodEffects::usesRequestId));
        add(
                traits,
                Trait.MESSAGES_DURABLE_ACTOR,
                methods.stream()
                        .flatMap(each -> Stream.concat(each.calls(), each.deliveries()))
                        .flatMap(send -> ref(send).flatMap(receivers::actorOf).stream())
                        .anyMatch(actor -> Annotations.has(actor, KnownTypes.DURABLE)));
        add(traits, Trait.USES_SERVICE, !services.isEmpty());
        add(traits, Trait.MAY_MAKE_REQUEST, any(methods, MethodEffects::mayMakeRequest));
        add(traits, Trait.LOOPS_OVER_SERVICE, requests == Count.IN_A_LOOP);
        add(traits, Trait.REFUSES, refusals.canRefuse(step, code, services, asks != Count.NEVER));
        add(traits, Trait.RESULTS_ARE_RECORDED, any(resultHandlers, MethodEffects::changesField));
        return traits;
    }

    private List<ClassName> refs(List<MethodEffects> methods, Function<MethodEffects, Stream<Send>> sends) {
        var refs = methods.stream().flatMap(sends).map(this::ref).distinct().toList();
        return refs.contains(Optional.<ClassName>empty())
                ? List.of()
                : refs.stream().flatMap(Optional::stream).toList();
    }

    private List<ClassName> refusers(List<MethodEffects> methods, Function<MethodEffects, Stream<Send>> sends) {
        return methods.stream()
                .flatMap(sends)
                .flatMap(
                        send -> ref(send)
                                .flatMap(receivers::actorOf)
                                .filter(actor -> refusals.canRefuse(actor, send.message()))
                                .stream())
                .map(ClassName::get)
                .distinct()
                .toList();
    }

    private Optional<ClassName> ref(Send send) {
        return receivers.refOf(send.method(), send.receiver());
    }

    private List<MethodEffects> effects(List<SourceMember> code, List<VariableElement> provided) {
        return code.stream().map(each -> effects(each, provided)).toList();
    }

    private MethodEffects effects(SourceMember method, List<VariableElement> provided) {
        return new MethodEffects(method, source, injected, provided);
    }

    public boolean takesId(ExecutableElement step) {
        return step.getParameters().stream()
                .flatMap(each -> compilation.classOf(each.asType()).stream())
                .anyMatch(each -> Compilation.qualifiedName(each).equals(SagaModel.STEP_ID.canonicalName()));
    }

    static List<VariableElement> provided(ExecutableElement method) {
        return method.getParameters().stream()
                .filter(each -> Annotations.has(each, KnownTypes.PROVIDED) && !InertCode.isClock(each.asType()))
                .map(VariableElement.class::cast)
                .toList();
    }

    private static boolean any(List<MethodEffects> methods, Predicate<MethodEffects> test) {
        return methods.stream().anyMatch(test);
    }

    private static void add(Set<Trait> traits, Trait trait, boolean holds) {
        if (holds) {
            traits.add(trait);
        }
    }
}
