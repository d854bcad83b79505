package dev.casty.processor.validate.actor;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.declaration.Declaration;
import dev.casty.processor.model.declaration.GeneratedName;
import dev.casty.processor.model.declaration.GeneratedName.State;
import dev.casty.processor.model.hosting.PoolModel;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.NameList;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks that the names of the generated classes are valid identifiers and not already in use. */
public final class GeneratedNameRule implements Rule<ActorModel> {
    @Override
    public Stream<Violation> check(ActorModel actor) {
        var names = new ArrayList<>(List.of(actor.ref(), actor.context(), actor.dispatch()));
        if (!actor.operations().operations().isEmpty()) {
            names.add(actor.operations().type());
        }
        Optional.ofNullable(actor.hosting().pool()).map(PoolModel::type).ifPresent(names::add);
        return check(actor.declaration(), names);
    }

    public static Stream<Violation> check(Declaration declared, List<GeneratedName> names) {
        var first = names.get(0);
        if (first.state() == State.INVALID) {
            return Stream.of(invalidPrefix(declared, first.name().simpleName()));
        }
        var taken = names.stream()
                .filter(each -> each.state() == State.TAKEN)
                .map(each -> each.name().simpleName())
                .toList();
        return taken.isEmpty() ? Stream.empty() : Stream.of(taken(declared, taken));
    }

    private static Violation invalidPrefix(Declaration declared, String name) {
        return Violation.of(
                        Code.INVALID_PREFIX,
                        declared.origin(),
                        "the prefix of " + declared.label() + " produces the class name " + name
                                + ", which is not a valid identifier")
                .help("use a simple class name as the prefix, without a package: @Prefix(\"CartLine\")");
    }

    private static Violation taken(Declaration declared, List<String> taken) {
        boolean one = taken.size() == 1;
        return Violation.of(
                        Code.NAME_TAKEN,
                        declared.origin(),
                        NameList.format(taken) + " would be generated for " + declared.label() + ", but "
                                + (one ? "that name is" : "those names are") + " taken")
                .because("a class with the same name already exists, or is generated for another actor or union")
                .help("rename " + declared.label() + " or the class " + taken.get(0) + ", or choose another @Prefix");
    }
}
