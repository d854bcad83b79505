package dev.casty.processor;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.incremental.BuildTool;
import dev.casty.processor.incremental.UnchangedActors;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.read.HostingReader;
import dev.casty.processor.read.KeyReader;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.StableNames;
import dev.casty.processor.read.handler.ScheduleReader;
import dev.casty.processor.read.source.BuildFolders;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.KeyPrefixCheck;
import dev.casty.processor.validate.NameCollisionCheck;
import dev.casty.processor.validate.hosting.ConfiguredNames;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.annotation.processing.ProcessingEnvironment;

/** Compares the names, key prefix, schedules and pool of each actor with those of the module's other actors. */
final class CollisionChecks {
    private final BuildFolders folders;
    private final NameCollisionCheck names = new NameCollisionCheck();
    private final KeyPrefixCheck prefixes = new KeyPrefixCheck();
    private final ConfiguredNames configured = new ConfiguredNames();
    private final Set<ClassName> known = new HashSet<>();
    private boolean lacksUnchangedActors;

    CollisionChecks(ProcessingEnvironment environment) {
        folders = new BuildFolders(environment.getFiler());
        lacksUnchangedActors = BuildTool.of(environment).isIncremental();
    }

    /** Registers an actor, and returns its collisions with the others. */
    List<Violation> add(ActorModel actor, Compilation compilation) {
        if (lacksUnchangedActors) {
            lacksUnchangedActors = false;
            addUnchanged(compilation);
        }
        known.add(actor.name());
        var collisions = Stream.of(names.add(actor), prefixes.add(actor), configured.add(actor))
                .flatMap(List::stream)
                .toList();
        if (!collisions.isEmpty()) {
            // The developer may correct the other actor instead.
            known.forEach(each -> compilation.find(each.canonicalName()).ifPresent(compilation::recordInput));
        }
        return collisions;
    }

    private void addUnchanged(Compilation compilation) {
        for (var actor : UnchangedActors.in(folders, compilation)) {
            if (!StableNames.mayBeShared(actor)) {
                var name = ClassName.get(actor);
                known.add(name);
                names.addUnchanged(name, StableNames.ofClass(actor));
                KeyReader.prefixOf(actor).ifPresent(prefix -> prefixes.addUnchanged(name, prefix));
                configured.addUnchanged(
                        name,
                        ScheduleReader.namesIn(compilation.elements(), actor),
                        HostingReader.poolNameOf(actor).stream().toList());
            }
        }
    }
}
