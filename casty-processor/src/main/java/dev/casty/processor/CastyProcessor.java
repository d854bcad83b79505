package dev.casty.processor;

import com.google.auto.service.AutoService;
import dev.casty.processor.incremental.BuildTool;
import dev.casty.processor.incremental.IncrementalBuild;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import javax.annotation.processing.AbstractProcessor;
import javax.annotation.processing.ProcessingEnvironment;
import javax.annotation.processing.Processor;
import javax.annotation.processing.RoundEnvironment;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.TypeElement;

/**
 * The annotation processor that validates actors and unions and generates their classes. It is registered with Gradle
 * as <em>isolating</em>: each generated file has exactly one originating element, such as its actor or union.
 */
@AutoService(Processor.class)
public final class CastyProcessor extends AbstractProcessor {
    /** The packages of Casty's annotations. */
    private static final List<String> PACKAGES =
            List.of("dev.casty.annotation.", "dev.casty.pool.", "dev.casty.schedule.", "dev.casty.topic.");

    private IncrementalBuild build;
    private RoundProcessor rounds;
    private boolean isUsed;

    @Override
    public synchronized void init(ProcessingEnvironment environment) {
        super.init(environment);
        build = new IncrementalBuild(environment);
        rounds = new RoundProcessor(environment, build);
        isUsed = isInEclipse();
    }

    /**
     * javac warns about the options of a processor that never runs, as in a test compilation without actors. If there
     * are options, this processor therefore always runs. It also does in Eclipse, where it must notice a change to any
     * class that an actor's generated code depends on.
     */
    @Override
    public Set<String> getSupportedAnnotationTypes() {
        boolean hasOptions =
                isInitialized() && getSupportedOptions().stream().anyMatch(processingEnv.getOptions()::containsKey);
        return hasOptions || isInEclipse()
                ? Set.of("*")
                : PACKAGES.stream().map(each -> each + "*").collect(Collectors.toUnmodifiableSet());
    }

    private boolean isInEclipse() {
        return isInitialized() && BuildTool.of(processingEnv) == BuildTool.ECLIPSE;
    }

    @Override
    public Set<String> getSupportedOptions() {
        return Set.of(DefaultsCheck.OPTION, ClassProcessor.PRINT, SchemaGate.FILE, SchemaGate.UPDATE);
    }

    @Override
    public SourceVersion getSupportedSourceVersion() {
        return SourceVersion.latestSupported();
    }

    /**
     * Claims no annotations, because once all are claimed javac calls no further processor, not even one that supports
     * {@code *}. As a result, {@code -Xlint:processing} reports them as unclaimed, as it does for most libraries.
     */
    @Override
    public boolean process(Set<? extends TypeElement> annotations, RoundEnvironment round) {
        isUsed |= annotations.stream()
                .anyMatch(each ->
                        PACKAGES.stream().anyMatch(each.getQualifiedName().toString()::startsWith));
        if (isUsed) {
            rounds.processRound(annotations, round);
        }
        if (round.processingOver() && isInEclipse()) {
            rounds = new RoundProcessor(processingEnv, build); // for the next pass
        }
        return false;
    }
}
