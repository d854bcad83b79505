package dev.casty.processor.read.element;

import dev.casty.processor.read.source.ClassSource;
import dev.casty.processor.read.source.SourceMember;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;

/** Recognizes the names that compilers invent for the parameters in a class file without debug information. */
public final class ParameterNames {
    private ParameterNames() {}

    /** Returns whether a constructor of the class, or of one of its behaviors, has lost its parameter names. */
    public static boolean areMissingIn(Compilation compilation, TypeElement type) {
        return Stream.concat(Stream.of(type), NestedBehaviors.of(type).stream())
                .flatMap(each -> ElementFilter.constructorsIn(each.getEnclosedElements()).stream())
                .anyMatch(each -> areMissing(compilation, each));
    }

    /** Returns whether an operation of the actor has lost its parameter names. */
    public static boolean areMissingInOperationsOf(Compilation compilation, TypeElement actor) {
        return Operations.in(compilation.elements(), actor).stream()
                .filter(each -> actor.equals(each.getEnclosingElement()))
                .anyMatch(each -> areMissing(compilation, each));
    }

    /**
     * Returns the names that a full build sees for the parameters of one of this module's constructors. Returns empty for
     * another module's, and if the class file lacks them and the source doesn't settle it.
     */
    public static Optional<List<String>> inThisModule(Compilation compilation, ExecutableElement constructor) {
        var files = compilation.names().sourceFiles();
        if (!compilation.isSource(constructor) && files.textOf(constructor).isEmpty()) {
            return Optional.empty();
        } else if (!areMissing(compilation, constructor)) {
            return Optional.of(constructor.getParameters().stream()
                    .map(each -> each.getSimpleName().toString())
                    .toList());
        }
        var owner = (TypeElement) Objects.requireNonNull(constructor.getEnclosingElement(), "owner");
        // Both compilers keep the constructors in the order of the source.
        int position = ElementFilter.constructorsIn(owner.getEnclosedElements()).indexOf(constructor);
        return new ClassSource(files, List.of(owner), List.of())
                .constructors().stream()
                        .skip(position)
                        .findFirst()
                        .map(SourceMember::parameters)
                        .filter(each ->
                                each.size() == constructor.getParameters().size());
    }

    /** A program may itself use those names, for example because an editor has copied them. */
    private static boolean areMissing(Compilation compilation, ExecutableElement executable) {
        var files = compilation.names().sourceFiles();
        var parameters = executable.getParameters();
        return !parameters.isEmpty()
                && parameters.stream()
                        .allMatch(each -> each.getSimpleName().toString().matches("arg\\d+"))
                && files.locator().isFromClassFile(executable)
                && !files.tokensOf(executable)
                        .list()
                        .contains(parameters.getFirst().getSimpleName().toString());
    }
}
