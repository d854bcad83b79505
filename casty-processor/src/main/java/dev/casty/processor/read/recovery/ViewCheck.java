package dev.casty.processor.read.recovery;

import dev.casty.processor.model.Durability.Field;
import dev.casty.processor.model.RecoveryHazard;
import dev.casty.processor.model.RecoveryHazard.UnpersistedInView;
import dev.casty.processor.read.element.HandlerSources;
import dev.casty.processor.read.source.ClassSource;
import dev.casty.processor.read.source.FieldUses;
import dev.casty.processor.read.source.SourceMember;
import dev.casty.processor.read.source.Tokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the fields that a {@code @View} method reads although recovery doesn't restore them. Rows are also computed from
 * instances on which no hook or handler has run, where such a field still has the value from the constructor.
 */
record ViewCheck(ActorCode code, HandlerSources handlers) {
    /** No row is computed after the hooks that end an instance, so their changes don't matter. */
    private static final List<String> HANDLERS_AND_HOOKS =
            List.of("On", "OnResult", "OnChildFailure", "OnStart", "PostRestart");

    Stream<RecoveryHazard> hazards() {
        if (code.source().methods(List.of()).stream().noneMatch(each -> each.hasAnnotation("View"))) {
            return Stream.empty();
        }
        return code.durable().fields().stream()
                .filter(each -> !each.isHidden() && !each.fromConstructor() && !isRestored(each))
                .flatMap(each -> hazard(each).stream());
    }

    /** A {@code @LoadState} method may restore any field if its source is unknown, or if it passes the actor on. */
    private boolean isRestored(Field field) {
        if (!code.durable().isCustom()) {
            return field.isPersisted();
        }
        var loading = ClassSource.calledFrom(code.source().methods(List.of()), List.of("LoadState"));
        return loading.isEmpty() || loading.stream().anyMatch(each -> each.mayUse(field.name()));
    }

    private Optional<RecoveryHazard> hazard(Field field) {
        var uses = new FieldUses(field.name(), FieldUses.Shape.CONTAINER);
        var methods = code.source().methods(List.of(field.name()));
        var view = viewCode(methods);
        if (view.stream().noneMatch(uses::isReadIn) || view.stream().anyMatch(each -> isCache(uses, each))) {
            return Optional.empty();
        }
        boolean hasOwnContents = !wrapsState(uses);
        return ClassSource.calledFrom(methods, HANDLERS_AND_HOOKS).stream()
                .filter(each ->
                        uses.isAssignedIn(each.tokens()) || (hasOwnContents && uses.isModifiedIn(each.tokens())))
                .findFirst()
                .map(each -> new UnpersistedInView(field.name(), each.name(), field.origin()));
    }

    /** Returns the view and the methods that it calls. A handler that takes a message often only overloads a helper. */
    private List<Tokens> viewCode(List<SourceMember> methods) {
        var helpers = methods.stream().filter(each -> !each.hasAnnotation("On")).toList();
        var reached = new ArrayList<>(ClassSource.calledFrom(helpers, List.of("View")));
        for (int at = 0; at < reached.size(); at++) {
            var caller = reached.get(at);
            reached.addAll(methods.stream()
                    .filter(each -> !reached.contains(each))
                    .filter(each -> each.hasAnnotation("On")
                            ? handlers.isCalledIn(each, caller.body())
                            : caller.calls(each.name()))
                    .toList());
        }
        return reached.stream().map(SourceMember::tokens).toList();
    }

    /** A view that fills a field itself, or expects it to be null, doesn't rely on an earlier handler. */
    private static boolean isCache(FieldUses uses, Tokens view) {
        return uses.isAssignedIn(view) || uses.isModifiedIn(view) || uses.isComparedWithNullIn(view);
    }

    /** Returns whether a field is initialized from restored state, which may then be what a call on it modifies. */
    private boolean wrapsState(FieldUses uses) {
        return code.source()
                .construction()
                .flatMap(each -> uses.valuesAssignedIn(each.tokens()))
                .anyMatch(value -> value.list().contains("this")
                        || code.durable().fields().stream()
                                .anyMatch(each -> value.list().contains(each.name()) && isRestored(each)));
    }
}
