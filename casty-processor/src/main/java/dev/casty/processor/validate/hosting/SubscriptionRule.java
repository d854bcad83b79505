package dev.casty.processor.validate.hosting;

import com.palantir.javapoet.ClassName;
import com.palantir.javapoet.ParameterizedTypeName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.hosting.SubscriptionModel;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Rule;
import java.util.stream.Stream;

/** Checks that a subscriber handles or ignores every event, and handles the end of a subscription. */
public final class SubscriptionRule implements Rule<ActorModel> {
    private static final ClassName ENDED = ClassName.get("dev.casty.topic", "SubscriptionEnded");
    private static final ClassName EMITTED = ClassName.get("dev.casty.stream", "Emitted");

    @Override
    public Stream<Violation> check(ActorModel actor) {
        var subscriptions = actor.hosting().subscriptions();
        return Stream.concat(
                subscriptions.stream().flatMap(each -> check(each, actor)),
                subscriptions.stream()
                        .limit(1)
                        .filter(_ -> !actor.protocol().contains(ENDED))
                        .map(each -> missingEnd(each, actor)));
    }

    private static Stream<Violation> check(SubscriptionModel subscription, ActorModel actor) {
        if (!subscription.problem().isEmpty()) {
            return Stream.of(Violation.of(
                            Code.INVALID_SUBSCRIPTION,
                            subscription.origin(),
                            actor.label() + " cannot subscribe to "
                                    + actor.formatter().label(subscription.emitter()) + ": " + subscription.problem())
                    .help("list each emitter once, and make it a @Durable actor with @Emits"));
        }
        return subscription.unhandled().stream()
                .map(each -> actor.formatter().label(each))
                .map(event -> Violation.of(
                                Code.UNHANDLED_EVENT,
                                subscription.origin(),
                                actor.label() + " has no handler for the event " + event)
                        .help("add a method with @On(" + event + ".class) to " + actor.label()
                                + ", or list the event in its @Ignores"
                                + (hasOperationForEmitted(actor)
                                        ? ". A method that takes Emitted needs @On(Emitted.class),"
                                                + " because a plain @On makes it an operation"
                                        : "")));
    }

    private static boolean hasOperationForEmitted(ActorModel actor) {
        return actor.operations().operations().stream()
                .flatMap(each -> each.arguments().stream())
                .anyMatch(each -> each.type() instanceof ParameterizedTypeName type
                        && type.rawType().equals(EMITTED));
    }

    private static Violation missingEnd(SubscriptionModel subscription, ActorModel actor) {
        return Violation.of(
                        Code.INVALID_SUBSCRIPTION,
                        subscription.origin(),
                        actor.label() + " has no handler for SubscriptionEnded")
                .because("a subscription ends if the subscriber falls too far behind, or the emitter deletes its state")
                .help("add @On(SubscriptionEnded.class) void ended(SubscriptionEnded end) to " + actor.label());
    }
}
