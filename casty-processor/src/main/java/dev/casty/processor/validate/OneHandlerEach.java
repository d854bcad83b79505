package dev.casty.processor.validate;

import com.palantir.javapoet.TypeName;
import dev.casty.processor.model.ActorModel;
import dev.casty.processor.model.BehaviorModel;
import dev.casty.processor.model.Handler;
import dev.casty.processor.model.Spelling;
import dev.casty.processor.report.Code;
import dev.casty.processor.report.Violation;
import java.util.HashMap;
import java.util.stream.Stream;

/** Checks that a behavior has at most one handler per message type. */
final class OneHandlerEach implements Rule<ActorModel> {
    @Override
    public Stream<Violation> check(ActorModel actor) {
        var spelling = actor.formatter();
        return actor.allBehaviors().flatMap(behavior -> check(behavior, spelling));
    }

    private static Stream<Violation> check(BehaviorModel behavior, Spelling spelling) {
        var first = new HashMap<TypeName, Handler>();
        var violations = Stream.<Violation>builder();
        behavior.handlers().stream().filter(Taken::isClear).forEach(each -> {
            var earlier = first.putIfAbsent(Taken.by(each), each);
            if (earlier != null) {
                violations.add(twice(Rivals.of(earlier.method(), each.method()), spelling.label(Taken.by(each))));
            }
        });
        return violations.build();
    }

    private static Violation twice(Rivals rivals, String message) {
        return Violation.of(
                        Code.TWO_HANDLERS,
                        rivals.second().origin(),
                        MethodLabel.of(rivals.second()) + " takes " + message + ", which "
                                + MethodLabel.of(rivals.first()) + " already handles")
                .help("keep only one of " + rivals.first().name() + " and "
                        + rivals.second().name() + "; to run both, remove @On from one and call it from the other");
    }
}
