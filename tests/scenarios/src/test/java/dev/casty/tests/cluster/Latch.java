package dev.casty.tests.cluster;

import dev.casty.ReplyTo;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import java.util.ArrayList;
import java.util.List;

/** Replies to all waiting callers when it is opened. */
@Actor
final class Latch {
    record Await() {}

    record Open() {}

    private final List<ReplyTo<Boolean>> waiting = new ArrayList<>();

    @On
    void await(Await msg, ReplyTo<Boolean> asker) {
        waiting.add(asker);
    }

    @On
    void open(Open msg) {
        waiting.forEach(each -> each.send(true));
        waiting.clear();
    }
}
