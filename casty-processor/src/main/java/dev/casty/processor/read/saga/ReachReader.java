package dev.casty.processor.read.saga;

import dev.casty.processor.model.SagaModel.Reach;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.KnownTypes;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;

/**
 * Determines whether a step takes effect through actors, externally, or in both ways.
 *
 * <p>Overlooking an external effect would skip an undo that is owed, and overlooking a call would refund a debit that was
 * rolled back. Code that can't be read therefore counts as both. Without any source, as in Kotlin, the parameters decide.
 */
public final class ReachReader {
    private final SagaSource source;
    private final Set<String> injected;

    public ReachReader(SagaSource source, TypeElement saga) {
        this.source = source;
        injected = ElementFilter.constructorsIn(saga.getEnclosedElements()).stream()
                .flatMap(ReachReader::services)
                .collect(Collectors.toSet());
    }

    public Reach read(ExecutableElement step, boolean takesContext) {
        boolean takesService = services(step).findAny().isPresent();
        var effects = effects(step);
        if (effects.isEmpty()) {
            return Reach.of(takesContext, takesService || !injected.isEmpty());
        }
        return Reach.of(
                effects.stream().anyMatch(MethodEffects::usesActors),
                takesService || effects.stream().anyMatch(MethodEffects::isExternal));
    }

    /** Returns whether the source shows that a step makes both calls and deliveries. */
    public boolean callsAndDelivers(ExecutableElement step) {
        var effects = effects(step);
        return effects.stream().anyMatch(MethodEffects::makesCalls)
                && effects.stream().anyMatch(MethodEffects::makesDeliveries);
    }

    private List<MethodEffects> effects(ExecutableElement method) {
        return source.calledFrom(method.getSimpleName().toString()).stream()
                .map(each -> new MethodEffects(each, source, injected))
                .toList();
    }

    private static Stream<String> services(ExecutableElement method) {
        return method.getParameters().stream()
                .filter(each -> Annotations.has(each, KnownTypes.PROVIDED) && !InertCode.isClock(each.asType()))
                .map(each -> each.getSimpleName().toString());
    }
}
