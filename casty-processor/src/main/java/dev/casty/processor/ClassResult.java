package dev.casty.processor;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.generate.output.GeneratedFile;
import dev.casty.processor.model.declaration.Declaration;
import dev.casty.processor.report.Violation;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.lang.model.element.TypeElement;

/**
 * The outcome for one actor, saga, union or projection. An incomplete result may improve in the next round. The files are
 * generated after all classes have been read, because actors share codecs.
 *
 * @param operations the records of an actor's operations, which other classes and the actor itself may be waiting for
 */
record ClassResult(
        Declaration declaration,
        boolean complete,
        List<Violation> violations,
        Supplier<List<GeneratedFile>> files,
        Supplier<List<GeneratedFile>> filesAfterError,
        Optional<OperationsFile> operations) {
    /** The generated interface of an actor's operations, and whether a later round could add nothing to it. */
    record OperationsFile(ClassName name, GeneratedFile file, boolean isComplete) {}

    ClassResult(
            Declaration declaration,
            boolean complete,
            List<Violation> violations,
            Supplier<List<GeneratedFile>> files) {
        this(declaration, complete, violations, files, files, Optional.empty());
    }

    TypeElement type() {
        return (TypeElement) declaration.origin().element();
    }

    String name() {
        return declaration.name().canonicalName();
    }
}
