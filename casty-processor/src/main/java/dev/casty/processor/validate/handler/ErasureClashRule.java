package dev.casty.processor.validate.handler;

import com.palantir.javapoet.ParameterizedTypeName;
import com.palantir.javapoet.TypeName;
import com.palantir.javapoet.WildcardTypeName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.BehaviorModel;
import dev.casty.processor.model.FollowedType;
import dev.casty.processor.model.Handler;
import dev.casty.processor.model.Message;
import dev.casty.processor.model.declaration.TypeFormatter;
import dev.casty.processor.model.declaration.TypeNames;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Conflict;
import dev.casty.processor.validate.rule.Rule;
import java.util.HashMap;
import java.util.stream.Stream;

/**
 * Checks that all handlers of a generic message class agree on its type arguments, which are erased at run time. A
 * wildcard in one behavior is compatible with any argument in another, and {@code Emitted} may have several
 * unrelated event types.
 */
public final class ErasureClashRule implements Rule<ActorModel> {
    @Override
    public Stream<Violation> check(ActorModel actor) {
        var formatter = actor.formatter();
        var first = new HashMap<TypeName, BehaviorHandler>();
        var violations = Stream.<Violation>builder();
        handlers(actor).forEach(each -> {
            var earlier = first.putIfAbsent(TypeNames.erased(each.type()), each);
            if (earlier != null && each.contradicts(earlier)) {
                violations.add(differ(earlier, each, formatter));
            }
        });
        return violations.build();
    }

    private static Stream<BehaviorHandler> handlers(ActorModel actor) {
        boolean followsSeveral = actor.protocol().messages().stream().anyMatch(Message::followsSeveral);
        return actor.allBehaviors()
                .flatMap(behavior -> behavior.handlers().stream()
                        .filter(Handler::hasValidMessage)
                        .filter(handler -> !followsSeveral || !isEmitted(handler.messageType()))
                        .map(handler -> new BehaviorHandler(behavior, handler)));
    }

    private static boolean isEmitted(TypeName type) {
        return TypeNames.erased(type).equals(FollowedType.EMITTED);
    }

    /** A handler and the behavior that it belongs to. */
    private record BehaviorHandler(BehaviorModel behavior, Handler handler) {
        TypeName type() {
            return handler.messageType();
        }

        boolean contradicts(BehaviorHandler earlier) {
            boolean same = type().equals(earlier.type());
            boolean sameBehavior = behavior.equals(earlier.behavior);
            return !same && (sameBehavior || (!hasWildcard() && !earlier.hasWildcard()));
        }

        private boolean hasWildcard() {
            return type() instanceof ParameterizedTypeName generic
                    && generic.typeArguments().stream().anyMatch(WildcardTypeName.class::isInstance);
        }
    }

    private static Violation differ(BehaviorHandler one, BehaviorHandler other, TypeFormatter formatter) {
        var conflict = Conflict.of(one.handler().method(), other.handler().method());
        var message = formatter.label(TypeNames.erased(other.type()));
        var type = formatter.label(one.type());
        var otherType = formatter.label(other.type());
        return Violation.of(
                        Code.SAME_ERASURE,
                        conflict.second().origin(),
                        otherType + " and " + type + " are both " + message + " at run time")
                .because(
                        one.handler().method().label() + " takes " + type,
                        other.handler().method().label() + " takes " + otherType)
                .help(
                        isEmitted(other.type())
                                ? "give each handler a class as its event type, such that no event matches two of them"
                                : "wrap each in a record, or use a single handler: "
                                        + conflict.first().name() + "(" + message + "<?> msg)");
    }
}
