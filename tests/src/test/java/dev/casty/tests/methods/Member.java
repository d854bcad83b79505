package dev.casty.tests.methods;

import dev.casty.ReplyTo;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import java.util.ArrayDeque;
import java.util.Queue;

/** A member of a {@link Room}, whose client polls for the next line. */
@Actor(methods = true)
final class Member {
    private final Queue<String> unread = new ArrayDeque<>();
    private final Queue<ReplyTo<String>> polls = new ArrayDeque<>();

    @On
    void hear(String line) {
        unread.add(line);
        answer();
    }

    @On
    void next(ReplyTo<String> reply) {
        polls.add(reply);
        answer();
    }

    @On
    void quit(MemberContext ctx) {
        ctx.stop();
    }

    private void answer() {
        if (!unread.isEmpty() && !polls.isEmpty()) {
            polls.remove().send(unread.remove());
        }
    }
}
