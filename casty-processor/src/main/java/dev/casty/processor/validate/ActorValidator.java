package dev.casty.processor.validate;

import dev.casty.processor.model.ActorModel;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.actor.ActorClassRule;
import dev.casty.processor.validate.actor.ActorConstructorRule;
import dev.casty.processor.validate.actor.AmbiguousNameRule;
import dev.casty.processor.validate.actor.BehaviorClassRule;
import dev.casty.processor.validate.actor.GeneratedNameRule;
import dev.casty.processor.validate.actor.HookMethodRule;
import dev.casty.processor.validate.actor.HookParameterRule;
import dev.casty.processor.validate.actor.HookReturnRule;
import dev.casty.processor.validate.actor.KeyRule;
import dev.casty.processor.validate.actor.KotlinDeclarationRule;
import dev.casty.processor.validate.actor.NoHandlersRule;
import dev.casty.processor.validate.actor.PrivateTypeRule;
import dev.casty.processor.validate.actor.ProvidedParameterRule;
import dev.casty.processor.validate.actor.RefusalRule;
import dev.casty.processor.validate.actor.SupervisionDurationRule;
import dev.casty.processor.validate.actor.SupervisionRangeRule;
import dev.casty.processor.validate.handler.AmbiguousHandlerRule;
import dev.casty.processor.validate.handler.CallRule;
import dev.casty.processor.validate.handler.DuplicateHandlerRule;
import dev.casty.processor.validate.handler.ErasureClashRule;
import dev.casty.processor.validate.handler.HandlerInProtocolRule;
import dev.casty.processor.validate.handler.HandlerModifierRule;
import dev.casty.processor.validate.handler.HandlerParameterRule;
import dev.casty.processor.validate.handler.HandlerReplyRule;
import dev.casty.processor.validate.handler.MissingHandlerRule;
import dev.casty.processor.validate.handler.ProtocolMemberRule;
import dev.casty.processor.validate.handler.ReplyTypeRule;
import dev.casty.processor.validate.handler.RetryConflictRule;
import dev.casty.processor.validate.handler.RetryValueRule;
import dev.casty.processor.validate.hosting.PoolRule;
import dev.casty.processor.validate.hosting.RoleRule;
import dev.casty.processor.validate.hosting.ScheduleRule;
import dev.casty.processor.validate.hosting.SubscriptionRule;
import dev.casty.processor.validate.operation.ArgumentRule;
import dev.casty.processor.validate.operation.InheritedOperationsRule;
import dev.casty.processor.validate.operation.OperationNameRule;
import dev.casty.processor.validate.operation.RepeatedOperationRule;
import dev.casty.processor.validate.rule.Rule;
import dev.casty.processor.validate.state.DurableBehaviorRule;
import dev.casty.processor.validate.state.DurableFieldRule;
import dev.casty.processor.validate.state.EmitsRule;
import dev.casty.processor.validate.state.ExcludeRule;
import dev.casty.processor.validate.state.FollowerRule;
import dev.casty.processor.validate.state.MigrationMethodRule;
import dev.casty.processor.validate.state.QueryableRule;
import dev.casty.processor.validate.state.RevertRule;
import dev.casty.processor.validate.state.StableNameRule;
import dev.casty.processor.validate.state.StateMethodRule;
import dev.casty.processor.validate.state.UnusedKeyComponentRule;
import dev.casty.processor.validate.state.ViewRule;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs all validation rules for an actor. If the class can't be an actor at all, the rules for its members are skipped,
 * because they would report follow-up errors.
 */
public final class ActorValidator {
    private static final List<Rule<ActorModel>> CLASS_RULES =
            List.of(new ActorClassRule(), new KotlinDeclarationRule(), new InheritedOperationsRule());

    private static final List<Rule<ActorModel>> MEMBER_RULES = List.of(
            new GeneratedNameRule(),
            new ActorConstructorRule(),
            new KeyRule(),
            new ProvidedParameterRule(),
            new ProtocolMemberRule(),
            new HandlerModifierRule(),
            new HandlerParameterRule(),
            new OperationNameRule(),
            new ArgumentRule(),
            new RepeatedOperationRule(),
            new HandlerReplyRule(),
            new HandlerInProtocolRule(),
            new DuplicateHandlerRule(),
            new ErasureClashRule(),
            new AmbiguousHandlerRule(),
            new MissingHandlerRule(),
            new ReplyTypeRule(),
            new BehaviorClassRule(),
            new PrivateTypeRule(),
            new HookMethodRule(),
            new HookParameterRule(),
            new HookReturnRule(),
            new SupervisionDurationRule(),
            new SupervisionRangeRule(),
            new RetryValueRule(),
            new RetryConflictRule(),
            new RefusalRule(),
            new CallRule(),
            new ExcludeRule(),
            new DurableFieldRule(),
            new StateMethodRule(),
            new MigrationMethodRule(),
            new RevertRule(),
            new QueryableRule(),
            new ViewRule(),
            new EmitsRule(),
            new FollowerRule(),
            new ScheduleRule(),
            new PoolRule(),
            new SubscriptionRule(),
            new RoleRule(),
            new StableNameRule(),
            new DurableBehaviorRule());

    private static final Rule<ActorModel> NAME_RULE = new AmbiguousNameRule();

    /** Returns an actor's errors. If it has unresolved types, only the errors that explain them are returned. */
    public List<Violation> validate(ActorModel actor) {
        if (!actor.resolved()) {
            return NAME_RULE.check(actor).toList();
        }
        var classErrors = check(CLASS_RULES, actor);
        return classErrors.isEmpty() ? check(MEMBER_RULES, actor) : classErrors;
    }

    /** Returns the likely mistakes in a valid actor, which don't fail the build. */
    public List<Violation> warnings(ActorModel actor) {
        return Stream.concat(new NoHandlersRule().check(actor), new UnusedKeyComponentRule().check(actor))
                .toList();
    }

    private static List<Violation> check(List<Rule<ActorModel>> rules, ActorModel actor) {
        return Stream.concat(NAME_RULE.check(actor), rules.stream().flatMap(rule -> rule.check(actor)))
                .toList();
    }
}
