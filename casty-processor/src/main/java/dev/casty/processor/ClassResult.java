package dev.casty.processor;

import dev.casty.processor.generate.output.GeneratedFile;
import dev.casty.processor.model.declaration.Declaration;
import dev.casty.processor.report.Violation;
import java.util.List;
import java.util.function.Supplier;
import javax.lang.model.element.TypeElement;

/**
 * The outcome for one actor, saga, union or projection. An incomplete result may improve in the next round. The files are
 * generated after all classes have been read, because actors share codecs.
 */
record ClassResult(
        Declaration declaration,
        boolean complete,
        List<Violation> violations,
        Supplier<List<GeneratedFile>> files,
        Supplier<List<GeneratedFile>> filesAfterError) {
    ClassResult(
            Declaration declaration,
            boolean complete,
            List<Violation> violations,
            Supplier<List<GeneratedFile>> files) {
        this(declaration, complete, violations, files, files);
    }

    TypeElement type() {
        return (TypeElement) declaration.origin().element();
    }

    String name() {
        return declaration.name().canonicalName();
    }
}
