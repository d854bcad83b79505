package dev.casty.processor.validate.actor;

import com.palantir.javapoet.ClassName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.declaration.Constructor;
import dev.casty.processor.model.declaration.Parameter;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.MethodStub;
import dev.casty.processor.validate.rule.Rule;
import java.util.stream.Stream;

/** Checks that an actor has a non-private constructor, and that no constructor takes the actor's context. */
public final class ActorConstructorRule implements Rule<ActorModel> {
    private static final ClassName ANY_CONTEXT = ClassName.get("dev.casty", "ActorContext");

    @Override
    public Stream<Violation> check(ActorModel actor) {
        var usable = actor.usableConstructors();
        if (usable.isEmpty() && !actor.constructors().isEmpty()) {
            return Stream.of(allPrivate(actor));
        }
        return usable.stream()
                .map(Constructor::parameters)
                .flatMap(parameters -> parameters.stream().filter(each -> isContext(each, actor)))
                .map(parameter -> context(parameter, actor));
    }

    private static boolean isContext(Parameter parameter, ActorModel actor) {
        var type = TypeNames.erased(parameter.type());
        return type.equals(actor.contextClass()) || type.equals(ANY_CONTEXT);
    }

    private static Violation allPrivate(ActorModel actor) {
        var name = actor.name().simpleName();
        var first = actor.constructors().get(0);
        return Violation.of(
                        Code.NO_CONSTRUCTOR,
                        first.origin(),
                        actor.label() + " has only private constructors, so it cannot be spawned")
                .help("remove private from the constructor that "
                        + actor.refClass().simpleName() + ".spec(...) should call: " + name + "(...)");
    }

    private static Violation context(Parameter parameter, ActorModel actor) {
        var context = actor.contextClass().simpleName();
        return Violation.of(
                        Code.CONTEXT_IN_CONSTRUCTOR,
                        parameter.origin(),
                        "the constructor of " + actor.label()
                                + " takes its context, which does not exist until the actor is created")
                .because("constructor parameters become the parameters of "
                        + actor.refClass().simpleName() + ".spec(...)")
                .help("take " + context + " in the handlers that need it, or in a hook:")
                .withSnippet(MethodStub.of(actor.declaration(), "@OnStart", "void start(" + context + " ctx)"));
    }
}
