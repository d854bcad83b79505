package dev.casty.processor.read;

import dev.casty.processor.model.declaration.Origin;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.StableNames;
import java.util.Optional;
import java.util.function.Predicate;
import javax.lang.model.element.TypeElement;

/** Finds the source positions of the classes and members that a schema file refers to. */
public final class MemberPositions {
    private final Compilation compilation;

    public MemberPositions(Compilation compilation) {
        this.compilation = compilation;
    }

    /** Returns the class with a binary name, ignoring any type arguments. */
    public Optional<TypeElement> type(String name) {
        int end = name.indexOf('<');
        var canonicalName = (end < 0 ? name : name.substring(0, end)).replace('$', '.');
        return Optional.ofNullable(compilation.elements().getTypeElement(canonicalName));
    }

    /** Returns the position of a class, if it is compiled from source. */
    public Optional<Origin> of(String type) {
        return type(type).filter(compilation::isSource).map(Origin::of);
    }

    /** Returns the position of the field, component or constant with a matching stable name, if it is in source. */
    public Optional<Origin> of(String type, Predicate<String> stableName) {
        return type(type).filter(compilation::isSource).stream()
                .flatMap(each -> each.getEnclosedElements().stream())
                .filter(each -> each.getKind().isField() && stableName.test(StableNames.of(each)))
                .findFirst()
                .map(Origin::of);
    }
}
