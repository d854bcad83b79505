package dev.casty.processor.validate.handler;

import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.BehaviorModel;
import dev.casty.processor.model.Handler;
import dev.casty.processor.model.declaration.TypeFormatter;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import dev.casty.processor.validate.rule.Conflict;
import dev.casty.processor.validate.rule.Rule;
import java.util.HashMap;
import java.util.stream.Stream;

/** Checks that a behavior has at most one handler per message type. {@code OperationNameRule} reports overloads. */
public final class DuplicateHandlerRule implements Rule<ActorModel> {
    @Override
    public Stream<Violation> check(ActorModel actor) {
        var formatter = actor.formatter();
        return actor.allBehaviors().flatMap(behavior -> check(behavior, formatter));
    }

    private static Stream<Violation> check(BehaviorModel behavior, TypeFormatter formatter) {
        var first = new HashMap<TypeName, Handler>();
        var violations = Stream.<Violation>builder();
        behavior.handlers().stream().filter(Handler::hasValidMessage).forEach(each -> {
            var earlier = first.putIfAbsent(each.messageType(), each);
            if (earlier != null && !(earlier.isOperation() && each.isOperation())) {
                violations.add(
                        twice(Conflict.of(earlier.method(), each.method()), formatter.label(each.messageType())));
            }
        });
        return violations.build();
    }

    private static Violation twice(Conflict conflict, String message) {
        return Violation.about(
                        Code.TWO_HANDLERS,
                        conflict.second(),
                        "takes " + message + ", which " + conflict.first().label() + " already handles")
                .help("keep only one of " + conflict.first().name() + " and "
                        + conflict.second().name() + "; to run both, remove @On from one and call it from the other");
    }
}
