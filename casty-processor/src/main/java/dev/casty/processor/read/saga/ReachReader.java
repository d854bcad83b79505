package dev.casty.processor.read.saga;

import dev.casty.processor.model.SagaModel.Reach;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.KnownTypes;
import dev.casty.processor.read.element.KotlinClass;
import dev.casty.processor.read.element.TypeHierarchy;
import dev.casty.processor.read.source.ClassSource;
import dev.casty.processor.read.source.SourceMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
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
    private final Compilation compilation;
    private final TypeElement saga;
    private final List<SourceMember> methods;
    private final Set<String> injected;

    public ReachReader(Compilation compilation, TypeElement saga) {
        this.compilation = compilation;
        this.saga = saga;
        // The source of a Kotlin class is a stub without bodies.
        var readable = StreamSupport.stream(TypeHierarchy.of(saga).classes().spliterator(), false)
                .filter(each -> !KotlinClass.isKotlin(each))
                .toList();
        methods = new ClassSource(compilation.names().sourceFiles(), readable, List.of()).methods(List.of());
        injected = ElementFilter.constructorsIn(saga.getEnclosedElements()).stream()
                .flatMap(ReachReader::services)
                .collect(Collectors.toSet());
    }

    public Reach read(ExecutableElement step, boolean takesContext) {
        boolean takesService = services(step).findAny().isPresent();
        var code = calledFrom(step);
        if (code.isEmpty()) {
            return Reach.of(takesContext, takesService || !injected.isEmpty());
        }
        var scope = new NameScope(compilation, saga);
        var readable = methods.stream().map(SourceMember::name).collect(Collectors.toSet());
        var effects = code.stream()
                .map(each -> new MethodEffects(each, scope, readable, injected))
                .toList();
        return Reach.of(
                effects.stream().anyMatch(MethodEffects::usesActors),
                takesService || effects.stream().anyMatch(MethodEffects::isExternal));
    }

    private static Stream<String> services(ExecutableElement method) {
        return method.getParameters().stream()
                .filter(each -> Annotations.has(each, KnownTypes.PROVIDED) && !InertCode.isClock(each.asType()))
                .map(each -> each.getSimpleName().toString());
    }

    /** Returns the step's source, followed by that of every method of the class that it may call. */
    private List<SourceMember> calledFrom(ExecutableElement step) {
        var reached = new ArrayList<SourceMember>();
        var remaining = new ArrayList<>(methods);
        remaining.removeIf(each -> step.getSimpleName().contentEquals(each.name()) && reached.add(each));
        for (int at = 0; at < reached.size(); at++) {
            var body = reached.get(at).body();
            remaining.removeIf(each -> body.indexesOf(each.name())
                            .anyMatch(name -> body.is(name - 1, ".", "::")
                                    ? MethodEffects.isOwnMember(body, name)
                                    : body.is(name + 1, "("))
                    && reached.add(each));
        }
        return reached;
    }
}
