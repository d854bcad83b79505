package dev.casty.processor.read;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.read.Handlers.Written;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Selects the most specific handlers for a message within one behavior. */
final class Cases {
    private final List<Written> handlers;
    private final Map<ClassName, Lineage> lineages = new HashMap<>();

    Cases(List<Written> handlers) {
        this.handlers = handlers;
        for (var each : handlers) {
            each.message()
                    .ifPresent(
                            subject -> lineages.computeIfAbsent(subject.name(), any -> Lineage.of(subject.element())));
        }
    }

    /** Returns the most specific handlers that accept a message. More than one means that they are ambiguous. */
    List<Written> handlersOf(Messages.Entry message) {
        var taking = handlers.stream().filter(each -> takes(each, message)).toList();
        return taking.stream()
                .filter(each -> taking.stream().noneMatch(other -> isMoreSpecific(other, each)))
                .toList();
    }

    private static boolean takes(Written handler, Messages.Entry message) {
        return handler.message()
                .filter(each -> message.lineage().contains(each.name()))
                .isPresent();
    }

    private boolean isMoreSpecific(Written handler, Written other) {
        return handler.message()
                .flatMap(mine -> other.message().filter(theirs -> isBelow(mine.name(), theirs.name())))
                .isPresent();
    }

    private boolean isBelow(ClassName type, ClassName supertype) {
        var lineage = lineages.get(type);
        return lineage != null && !type.equals(supertype) && lineage.contains(supertype);
    }
}
