package dev.casty.tests.calls;

import dev.casty.ReplyTo;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** A keyed receiver that defers its replies until it decides. */
@Actor
@Durable
@Keyed(value = "approver", idle = "2s")
final class Approver {
    enum Decision {
        APPROVE,
        REJECT,
        RESIGN
    }

    /** Answered with the number of applications that were waiting. */
    record Apply(int number) {}

    record Decide(Decision decision) {}

    /** Answered at once, with a reply of this size. */
    record Quote(int length) {}

    List<ReplyTo<Integer>> waiting = new ArrayList<>();

    Approver(String name) {
        Objects.requireNonNull(name, "name");
    }

    @On
    void apply(Apply application, ReplyTo<Integer> replyTo) {
        waiting.add(replyTo);
    }

    @On
    void decide(Decide order, ApproverContext ctx) {
        switch (order.decision()) {
            case APPROVE -> waiting.forEach(each -> each.send(waiting.size()));
            case REJECT -> waiting.forEach(each -> each.fail(new IllegalStateException("rejected")));
            case RESIGN -> ctx.deleteState();
        }
        waiting.clear();
    }

    @On
    String quote(Quote query) {
        return "x".repeat(query.length());
    }
}
