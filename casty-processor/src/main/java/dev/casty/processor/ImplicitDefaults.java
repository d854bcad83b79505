package dev.casty.processor;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Defaults;
import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.read.element.Sagas;
import dev.casty.processor.report.NameList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import javax.lang.model.element.TypeElement;

/** Collects the durable classes of a compilation that get version 1 of the defaults because nothing selects one. */
final class ImplicitDefaults {
    private final SortedSet<String> classes = new TreeSet<>();

    void add(TypeElement type, ActorModel actor) {
        if (actor.defaults().isImplicit() && actor.durability() instanceof Durable) {
            classes.add(TypeNames.of(ClassName.get(Sagas.behind(type).orElse(type))));
        }
    }

    /** Returns one message for all classes, because one option fixes them all. */
    Optional<String> message() {
        if (classes.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("no version of the defaults is selected for " + NameList.format(List.copyOf(classes))
                + ", so version 1 applies: ctx.refuse keeps a handler's changes, and a failing delivery is given up."
                + " Compile with -A" + DefaultsOption.NAME + "=" + Defaults.LATEST + ", or declare defaults = "
                + Defaults.LATEST + " in @Actor or @Saga. To keep the current behavior, select version 1 in the same"
                + " way. See docs/reference/upgrading.md");
    }
}
