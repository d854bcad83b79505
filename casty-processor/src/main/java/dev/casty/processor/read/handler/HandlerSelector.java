package dev.casty.processor.read.handler;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.read.element.TypeHierarchy;
import dev.casty.processor.read.handler.HandlerReader.DeclaredHandler;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Selects the most specific handlers for a message within one behavior. */
final class HandlerSelector {
    private final List<DeclaredHandler> handlers;
    private final Map<ClassName, TypeHierarchy> hierarchies = new HashMap<>();

    HandlerSelector(List<DeclaredHandler> handlers) {
        this.handlers = handlers;
        for (var each : handlers) {
            each.message()
                    .ifPresent(subject ->
                            hierarchies.computeIfAbsent(subject.name(), any -> TypeHierarchy.of(subject.element())));
        }
    }

    /** Returns the most specific handlers that accept a message. More than one means that they are ambiguous. */
    List<DeclaredHandler> handlersOf(MessageCollector.Entry message) {
        var matching = handlers.stream().filter(each -> accepts(each, message)).toList();
        return matching.stream()
                .filter(each -> matching.stream().noneMatch(other -> isMoreSpecific(other, each)))
                .toList();
    }

    private static boolean accepts(DeclaredHandler handler, MessageCollector.Entry message) {
        return handler.message()
                .filter(each -> message.hierarchy().contains(each.name()))
                .isPresent();
    }

    private boolean isMoreSpecific(DeclaredHandler handler, DeclaredHandler other) {
        return handler.message()
                .flatMap(mine -> other.message().filter(theirs -> isProperSubtype(mine.name(), theirs.name())))
                .isPresent();
    }

    private boolean isProperSubtype(ClassName type, ClassName supertype) {
        var hierarchy = hierarchies.get(type);
        return hierarchy != null && !type.equals(supertype) && hierarchy.contains(supertype);
    }
}
