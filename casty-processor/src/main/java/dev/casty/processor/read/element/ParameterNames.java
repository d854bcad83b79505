package dev.casty.processor.read.element;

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

    /** A program may itself use those names, for example because an editor has copied them. */
    public static boolean areMissing(Compilation compilation, ExecutableElement executable) {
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
