package dev.casty.processor.read;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.Defaults;
import dev.casty.processor.read.element.Annotations;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.type.TypeReader;
import javax.lang.model.element.TypeElement;

/** Reads the version of the defaults of an actor or saga. Its annotation takes precedence over the compiler option. */
final class DefaultsReader {
    private static final String ELEMENT = "defaults";

    private DefaultsReader() {}

    static Defaults read(Compilation compilation, TypeReader types, TypeElement type, ClassName annotation) {
        var declaring = Annotations.find(type, annotation)
                .filter(each -> Annotations.value(each, ELEMENT).isPresent());
        var version = declaring.flatMap(each -> Annotations.number(each, ELEMENT));
        types.markUnresolvedUnless(declaring.isEmpty() || version.isPresent());
        return version.map(each -> new Defaults(each, Defaults.Source.ANNOTATION))
                .orElse(compilation.moduleDefaults());
    }
}
