package dev.casty.processor.validate;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.report.Violation;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs all validation rules for an actor. If the class can't be an actor at all, the rules for its members are skipped,
 * because they would report follow-up errors.
 */
public final class ActorValidator {
    private static final List<Rule<ActorModel>> OF_CLASSES = List.of(new ActorClass(), new KotlinDeclarations());

    private static final List<Rule<ActorModel>> OF_ACTORS = List.of(
            new ActorNames(),
            new Constructors(),
            new ProvidedParameters(),
            new ProtocolMembers(),
            new HandlerModifiers(),
            new HandlerParameters(),
            new HandlerReplies(),
            new HandlersInProtocol(),
            new OneHandlerEach(),
            new OneTypePerClass(),
            new ComparableHandlers(),
            new EveryMessageHandled(),
            new RepliesAgree(),
            new Behaviors(),
            new NameableTypes(),
            new HookMethods(),
            new HookParameters(),
            new HookReturns(),
            new SupervisionDurations(),
            new SupervisionRanges(),
            new RetryValues(),
            new RetryConflicts(),
            new Excludes(),
            new DurableFields(),
            new StateMethods(),
            new MigrationMethods(),
            new QueryableState(),
            new StableNames(),
            new DurableBehaviors());

    private static final Rule<ActorModel> OF_NAMES = new ClearNames();

    /** Returns an actor's errors. If it has unresolved types, only the errors that explain them are returned. */
    public List<Violation> validate(ActorModel actor) {
        if (!actor.resolved()) {
            return OF_NAMES.check(actor).toList();
        }
        var unfit = check(OF_CLASSES, actor);
        return unfit.isEmpty() ? check(OF_ACTORS, actor) : unfit;
    }

    /** Returns the likely mistakes in a valid actor, which don't fail the build. */
    public List<Violation> warnings(ActorModel actor) {
        return new SomethingToDo().check(actor).toList();
    }

    private static List<Violation> check(List<Rule<ActorModel>> rules, ActorModel actor) {
        return Stream.concat(OF_NAMES.check(actor), rules.stream().flatMap(rule -> rule.check(actor)))
                .toList();
    }
}
