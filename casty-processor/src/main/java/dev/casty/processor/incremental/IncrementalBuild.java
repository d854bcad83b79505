package dev.casty.processor.incremental;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.Declarations;
import dev.casty.processor.read.source.BuildFolders;
import dev.casty.processor.read.source.InputLog.Extent;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import javax.annotation.processing.Filer;
import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import org.jspecify.annotations.Nullable;

/** Writes what the build tool needs in order to keep generated code up to date. It lasts for all passes of a build. */
public final class IncrementalBuild {
    private final BuildTool tool;
    private final Filer filer;

    /** Present only in Eclipse's builder. */
    private final @Nullable EclipseRevisions revisions;

    private Predicate<Element> isSource = _ -> true;

    public IncrementalBuild(ProcessingEnvironment environment) {
        tool = BuildTool.of(environment);
        filer = switch (tool) {
            // A class file is no origin in Eclipse. Without any, a generated file keeps the one that it has.
            case ECLIPSE ->
                new HandwrittenOrigins(new RewritingFiler(environment.getFiler()), each -> isSource.test(each));
            case GRADLE -> new HandwrittenOrigins(environment.getFiler(), _ -> true);
            case ECJ, OTHER -> environment.getFiler();
        };
        revisions = tool == BuildTool.ECLIPSE ? new EclipseRevisions(filer, new BuildFolders(filer)) : null;
    }

    public BuildTool tool() {
        return tool;
    }

    /** Returns the filer for all generated files. */
    public Filer filer() {
        return filer;
    }

    /** Reacts to the classes that a round compiles, whether or not they are annotated. */
    public void beginRound(Collection<TypeElement> roots, Compilation compilation) throws IOException {
        isSource = compilation::isSource;
        if (revisions != null) {
            revisions.update(roots, compilation);
        }
    }

    /**
     * Makes the generated code of a class depend on the classes that were read for it.
     *
     * @param isComplete whether the class has no errors and no unresolved names
     */
    public void dependOn(TypeElement owner, Map<ClassName, Extent> read, boolean isComplete, Compilation compilation)
            throws IOException {
        if (!tool.isIncremental()) {
            return;
        }
        var own = ClassName.get(Declarations.topLevel(owner));
        var changeable = read.keySet().stream()
                .filter(each -> !each.equals(own))
                .flatMap(each -> compilation.find(each.canonicalName()).stream())
                .filter(each -> mayChangeUnnoticed(each, compilation))
                .toList();
        var references = changeable.stream()
                .filter(each -> compilation.canReferTo(each, owner))
                .map(ClassName::get)
                .toList();
        var name = InputsClass.nameFor(owner);
        if (revisions != null) {
            var inputs = changeable.stream()
                    .map(ClassName::get)
                    .map(each -> Input.of(compilation, each, read.getOrDefault(each, Extent.WHOLE)))
                    .toList();
            revisions.write(name, isComplete, inputs, references, owner);
        } else if (!references.isEmpty()) {
            try (var out = filer.createSourceFile(name.canonicalName(), owner).openWriter()) {
                out.write(new InputsClass(name, 0, isComplete, List.of(), references).source());
            }
        }
    }

    /** Gradle tracks what generated code uses from other modules, and processes its originating class again. */
    private boolean mayChangeUnnoticed(TypeElement type, Compilation compilation) {
        var files = compilation.names().sourceFiles();
        return !Compilation.isGenerated(type)
                && (tool == BuildTool.ECLIPSE
                        || files.locationOf(type).isPresent()
                        || files.locator().outputFileOf(ClassName.get(type)).isPresent());
    }
}
