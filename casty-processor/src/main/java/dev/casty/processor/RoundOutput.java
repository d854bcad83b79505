package dev.casty.processor;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.generate.Generator;
import dev.casty.processor.generate.output.GeneratedFile;
import dev.casty.processor.incremental.BuildTool;
import dev.casty.processor.incremental.IncrementalBuild;
import dev.casty.processor.model.declaration.Declaration;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.Element;
import javax.tools.Diagnostic.Kind;
import org.jspecify.annotations.Nullable;

/**
 * Writes the generated files of each round.
 *
 * <p>ECJ starts the compilation again when a round generates a class that it has failed to resolve, and then forgets the
 * files of earlier rounds that caused no such restart. A saga takes two rounds, of which the second always causes one.
 * With ECJ, the first round's files therefore wait until a placeholder has referred to one of them, so that they cause
 * a restart too.
 */
final class RoundOutput {

    private final ProcessingEnvironment environment;
    private final IncrementalBuild build;
    private final List<Runnable> postponed = new ArrayList<>();
    private boolean isPostponing;
    private boolean wasPostponing;

    RoundOutput(ProcessingEnvironment environment, IncrementalBuild build) {
        this.environment = environment;
        this.build = build;
    }

    /** Writes the files that the previous round has postponed. */
    void beginRound() {
        wasPostponing = isPostponing;
        isPostponing = false;
        postponed.forEach(Runnable::run);
        postponed.clear();
    }

    /**
     * Announces that this round generates the actor of a saga.
     *
     * @param replacesActor whether Eclipse's builder has an earlier version of such an actor, which causes a restart anyway
     */
    void beforeSaga(Declaration saga, ClassName actor, boolean replacesActor) {
        if (build.tool() == BuildTool.ECJ || (build.tool() == BuildTool.ECLIPSE && !replacesActor)) {
            write(Generator.referenceTo(actor, saga), saga);
            isPostponing = true;
        }
    }

    /** Returns whether files of this round or the previous one reach the compiler a round late. */
    boolean isDelayed() {
        return isPostponing || wasPostponing;
    }

    void write(GeneratedFile file, Declaration owner) {
        write(owner.origin().element(), () -> file.writeTo(build.filer(), environment.getOptions()));
    }

    /** Reports a failure at the owner, if there is one. */
    void write(@Nullable Element owner, Writing writing) {
        if (isPostponing) {
            postponed.add(() -> write(owner, writing));
            return;
        }
        try {
            writing.run();
        } catch (IOException failure) {
            environment.getMessager().printMessage(Kind.ERROR, "cannot write a generated file: " + failure, owner);
        }
    }

    interface Writing {
        void run() throws IOException;
    }
}
