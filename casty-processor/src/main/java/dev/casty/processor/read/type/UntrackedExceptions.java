package dev.casty.processor.read.type;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.ExceptionModel;
import dev.casty.processor.read.element.Compilation;
import dev.casty.processor.read.element.NestedBehaviors;
import dev.casty.processor.read.element.TypeHierarchy;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.lang.model.element.TypeElement;

/** Finds the exceptions whose codecs an actor owes to classes that can change without a new compilation of the actor. */
public final class UntrackedExceptions {
    private UntrackedExceptions() {}

    public static List<ClassName> of(Compilation compilation, TypeElement type, ActorModel actor) {
        var thrown = Stream.concat(Stream.of(type), NestedBehaviors.of(type).stream())
                .flatMap(each -> TypeHierarchy.of(each).classes().stream())
                .flatMap(each -> ExceptionReader.declared(compilation, each).stream())
                .flatMap(ExceptionReader::concreteClasses)
                .map(ClassName::get);
        var declared = Stream.concat(thrown, actor.refusals().stream().flatMap(each -> each.classes().stream()))
                .collect(Collectors.toSet());
        var untracked = ReachableExceptions.untracked(compilation, type).stream()
                .map(ClassName::get)
                .toList();
        return actor.exceptions().stream()
                .map(ExceptionModel::name)
                .filter(each -> untracked.contains(each) && !declared.contains(each))
                .toList();
    }
}
