package dev.casty.processor.validate.actor;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.declaration.Declaration;
import dev.casty.processor.model.declaration.Declaration.Kind;
import dev.casty.processor.model.declaration.Visibility;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Rule;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Checks that generated code can access and instantiate an actor class. It must be concrete, and must not be inner,
 * private or generic.
 */
public final class ActorClassRule implements Rule<ActorModel> {
    @Override
    public Stream<Violation> check(ActorModel actor) {
        var declared = actor.declaration();
        if (declared.kind() != Kind.CLASS) {
            return Stream.of(notAClass(declared));
        }
        var violations = Stream.<Violation>builder();
        if (declared.inner()) {
            violations.add(inner(declared));
        }
        if (!declared.typeParameters().isEmpty()) {
            violations.add(generic(declared));
        }
        if (declared.isAbstract()) {
            violations.add(isAbstract(declared));
        }
        if (declared.effectiveVisibility() == Visibility.PRIVATE) {
            violations.add(inaccessible(declared));
        }
        return violations.build();
    }

    private static Violation notAClass(Declaration declared) {
        var kind = declared.kind().name().toLowerCase(Locale.ROOT);
        return Violation.about(Code.NOT_A_CLASS, declared, "is an actor and must be a class, not " + article(kind))
                .help("make it a final class, and keep its mutable state in fields");
    }

    private static Violation inner(Declaration declared) {
        return Violation.about(
                        Code.INNER_ACTOR,
                        declared,
                        "is an inner class, but an actor must not depend on an enclosing instance")
                .help("make it static, and pass what it needs to its constructor:")
                .withSnippet(indent(declared) + "static final class "
                        + declared.name().simpleName());
    }

    private static Violation generic(Declaration declared) {
        var parameters = "<" + String.join(", ", declared.typeParameters()) + ">";
        return Violation.of(
                        Code.GENERIC_ACTOR,
                        declared.origin(),
                        declared.label() + parameters + " is generic, but an actor class must not have type parameters")
                .help(
                        "remove " + parameters + "; to share code between actors, use a generic superclass,",
                        "whose handlers they inherit");
    }

    private static Violation isAbstract(Declaration declared) {
        return Violation.about(Code.ABSTRACT_ACTOR, declared, "is abstract, so it cannot be instantiated")
                .help(
                        "move @Actor to its concrete subclasses, which inherit its hooks and its handlers of messages;",
                        "or make it final instead of abstract");
    }

    public static Violation inaccessible(Declaration declared) {
        var own = declared.visibility() == Visibility.PRIVATE;
        return Violation.of(
                        Code.PRIVATE_ACTOR,
                        declared.origin(),
                        declared.label() + (own ? " is private" : " is in a private class or a compact source file")
                                + ", so generated code cannot access it")
                .help(
                        own
                                ? "remove private"
                                : "remove private from the enclosing class, or move "
                                        + declared.name().simpleName() + " to a file of its own");
    }

    private static String article(String kind) {
        return ("aeiou".indexOf(kind.charAt(0)) < 0 ? "a " : "an ") + kind;
    }

    private static String indent(Declaration declared) {
        return "    ".repeat(declared.name().simpleNames().size() - 1);
    }
}
