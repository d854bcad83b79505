package dev.casty.processor.read;

import dev.casty.processor.model.ProvidesDirective;
import dev.casty.processor.model.declaration.Origin;
import java.util.stream.Collectors;
import javax.lang.model.element.ModuleElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;

/** Reads the {@code provides ActorTypes} directive of a named module. */
public final class ModuleReader {
    private static final String ACTOR_TYPES = "dev.casty.spi.ActorTypes";

    private ModuleReader() {}

    /** Must be called after the provided classes are generated, because the compiler caches a failed lookup. */
    public static ProvidesDirective read(ModuleElement module) {
        var provided = ElementFilter.providesIn(module.getDirectives()).stream()
                .filter(each -> each.getService().getQualifiedName().contentEquals(ACTOR_TYPES))
                .flatMap(each -> each.getImplementations().stream())
                .map(TypeElement::getQualifiedName)
                .map(Object::toString)
                .collect(Collectors.toSet());
        return new ProvidesDirective(module.getQualifiedName().toString(), provided, Origin.of(module));
    }
}
