package dev.casty.processor.model;

import java.util.ArrayList;
import java.util.List;

/**
 * A message that one behavior passes to a handler with a valid {@code @Retry} annotation.
 *
 * @param number the message's index in the actor's protocol
 */
public record RetriedMessage(int number, Message message, Handler handler, RetryModel retry) {
    /** Returns one entry per behavior and retried message, starting with the base behavior. */
    public static List<RetriedMessage> of(ActorModel actor) {
        var all = new ArrayList<RetriedMessage>();
        for (var behavior : actor.allBehaviors().toList()) {
            for (int number = 0; number < behavior.cases().size(); number++) {
                var each = behavior.cases().get(number);
                for (var handled : each.handled()) {
                    var handler = handled.handler();
                    var retry = handler.retry();
                    if (retry != null && retry.isValid()) {
                        all.add(new RetriedMessage(number, each.message(), handler, retry));
                    }
                }
            }
        }
        return all;
    }
}
