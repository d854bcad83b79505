package dev.casty.tests.sagas;

import dev.casty.ReplyTo;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import java.util.ArrayList;
import java.util.List;

/** Confirms its credits only when it is told to. */
@Actor
@Durable
@Keyed("sagas.slow-purse")
final class SlowPurse {
    record Credit() {}

    record Answer() {}

    List<ReplyTo<Boolean>> waiting = new ArrayList<>();

    @On
    void credit(Credit credit, ReplyTo<Boolean> replyTo) {
        waiting.add(replyTo);
    }

    @On
    void answer(Answer answer) {
        waiting.forEach(each -> each.send(true));
        waiting.clear();
    }
}
