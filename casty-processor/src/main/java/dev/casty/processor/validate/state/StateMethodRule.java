package dev.casty.processor.validate.state;

import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.Durability.Durable;
import dev.casty.processor.model.declaration.Method;
import dev.casty.processor.model.type.SerializationProblem;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that an actor with custom state has exactly one {@code @SaveState} method that returns a serializable type,
 * and one {@code @LoadState} method that takes the same type.
 */
public final class StateMethodRule implements DurableRule {
    @Override
    public Stream<Violation> check(ActorModel actor, Durable durable) {
        return durable.isCustom() ? new Pair(actor, durable).check() : Stream.empty();
    }

    /** The save and load methods of one actor. */
    private record Pair(ActorModel actor, Durable durable) {
        Stream<Violation> check() {
            var uncallable = Stream.concat(
                            durable.saves().stream().flatMap(each -> uncallable(each, "@SaveState")),
                            durable.loads().stream().flatMap(each -> uncallable(each, "@LoadState")))
                    .toList();
            if (!uncallable.isEmpty()) {
                return uncallable.stream();
            }
            return durable.saves().size() == 1 && durable.loads().size() == 1
                    ? match(durable.saves().get(0), durable.loads().get(0)).stream()
                    : Stream.of(count());
        }

        private Stream<Violation> uncallable(Method method, String annotation) {
            var label = method.label() + ", the " + annotation + " method, ";
            return Stream.of(
                            method.accessible()
                                    ? ""
                                    : "cannot be called by generated code: remove private, or make it public",
                            method.isStatic() ? "must be an instance method: remove static" : "",
                            method.typeParameters().isEmpty() ? "" : "must not have type parameters")
                    .filter(each -> !each.isEmpty())
                    .map(each -> violation(method, label + each));
        }

        private Violation count() {
            var first = Stream.concat(durable.saves().stream(), durable.loads().stream())
                    .findFirst()
                    .orElseThrow();
            return violation(
                    first,
                    "custom state needs one @SaveState method and one @LoadState method, but "
                            + actor.label() + " has "
                            + durable.saves().size() + " and " + durable.loads().size());
        }

        private Optional<Violation> match(Method save, Method load) {
            var type = save.returnType();
            if (type.equals(TypeName.VOID) || !save.parameters().isEmpty()) {
                return Optional.of(
                        violation(save, save.label() + " must have no parameters and return the state to persist"));
            }
            if (load.parameters().size() != 1
                    || !load.parameters().get(0).type().equals(type)) {
                return Optional.of(violation(
                        load,
                        load.label() + " must take only " + actor.formatter().label(type) + ", which " + save.label()
                                + " returns"));
            }
            var problems = actor.serializability().problems(save.name() + "()", type);
            return problems.isEmpty() ? Optional.empty() : Optional.of(unencodable(save, problems));
        }

        private static Violation unencodable(Method save, List<SerializationProblem> problems) {
            var first = problems.get(0);
            return Violation.of(
                            Code.UNENCODABLE_STATE,
                            save.origin(),
                            "the result of " + save.label() + " cannot be persisted: " + first.reason())
                    .because(problems.stream().map(SerializationProblem::path).toList())
                    .help(first.help());
        }
    }

    private static Violation violation(Method method, String fact) {
        return Violation.of(Code.STATE_METHODS, method.origin(), fact)
                .help("declare both methods for a serializable type R, usually a record:")
                .withSnippet("@SaveState", "R save() { ... }", "", "@LoadState", "void load(R saved) { ... }");
    }
}
