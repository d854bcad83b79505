package dev.casty.processor.incremental;

import dev.casty.processor.read.ActorReader;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.Sagas;
import dev.casty.processor.read.source.BuildFolders;
import java.util.List;
import javax.lang.model.element.TypeElement;

/** Finds the actors of a module that an incremental build doesn't compile, because a new one may collide with them. */
public final class UnchangedActors {
    private static final String DESCRIPTION = ".schema";

    private UnchangedActors() {}

    /** Every valid actor has left a description of its messages in the class output. */
    public static List<TypeElement> in(BuildFolders folders, Compilation compilation) {
        return folders.classOutput().stream()
                .flatMap(each -> BuildFolders.children(each.resolve("META-INF/casty")))
                .map(each -> each.getFileName().toString())
                .filter(each -> each.endsWith(DESCRIPTION))
                .map(each ->
                        each.substring(0, each.length() - DESCRIPTION.length()).replace('$', '.'))
                .flatMap(each -> compilation.find(each).stream())
                .filter(each -> ActorReader.isActor(each) && isUnchanged(each, compilation))
                .toList();
    }

    private static boolean isUnchanged(TypeElement actor, Compilation compilation) {
        var written = Sagas.behind(actor).orElse(actor);
        return !compilation.isSource(written)
                && !Compilation.isGenerated(written)
                && compilation.names().sourceFiles().locationOf(written).isPresent();
    }
}
