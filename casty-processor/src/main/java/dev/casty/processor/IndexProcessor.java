package dev.casty.processor;

import com.google.auto.service.AutoService;
import dev.casty.processor.generate.ModuleAccessWriter;
import dev.casty.processor.read.ModuleReader;
import dev.casty.processor.report.Reporter;
import dev.casty.processor.validate.ModuleProvidesCheck;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import javax.annotation.processing.AbstractProcessor;
import javax.annotation.processing.Processor;
import javax.annotation.processing.RoundEnvironment;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.PackageElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;
import javax.tools.Diagnostic.Kind;

/**
 * An annotation processor that makes the actors of a named module accessible to the runtime. It generates one service
 * class per package, and reports an error if {@code module-info.java} doesn't provide it. Outside a named module it
 * does nothing.
 *
 * <p>It is registered with Gradle as <em>isolating</em>: the class originates from the package and doesn't depend on
 * which actors exist. An <em>aggregating</em> processor would regenerate and recompile all actors whenever any class
 * changes.
 */
@AutoService(Processor.class)
public final class IndexProcessor extends AbstractProcessor {
    private final Set<String> written = new TreeSet<>();

    /** The name of the module being compiled; empty if there is no {@code module-info.java}. */
    private String module = "";

    @Override
    public Set<String> getSupportedAnnotationTypes() {
        return Set.of("dev.casty.annotation.Actor");
    }

    @Override
    public SourceVersion getSupportedSourceVersion() {
        return SourceVersion.latestSupported();
    }

    @Override
    public boolean process(Set<? extends TypeElement> annotations, RoundEnvironment round) {
        ElementFilter.modulesIn(round.getRootElements())
                .forEach(each -> module = each.getQualifiedName().toString());
        if (!module.isEmpty() && !round.errorRaised()) {
            if (round.processingOver()) {
                requireProvided();
            } else {
                annotations.stream()
                        .flatMap(each -> round.getElementsAnnotatedWith(each).stream())
                        .map(each -> processingEnv.getElementUtils().getPackageOf(each))
                        .forEach(this::write);
            }
        }
        return false;
    }

    private void write(PackageElement actors) {
        var name = ModuleAccessWriter.name(actors.getQualifiedName().toString());
        if (written.add(name.reflectionName())) {
            try {
                ModuleAccessWriter.write(name, actors).writeTo(processingEnv.getFiler());
            } catch (IOException failure) {
                processingEnv.getMessager().printMessage(Kind.ERROR, "cannot write " + name + ": " + failure);
            }
        }
    }

    private void requireProvided() {
        var declared = processingEnv.getElementUtils().getModuleElement(module);
        if (declared != null) {
            var reporter = new Reporter(processingEnv.getMessager());
            ModuleProvidesCheck.check(ModuleReader.read(declared), written)
                    .ifPresent(violation -> reporter.print(List.of(violation)));
        }
    }
}
