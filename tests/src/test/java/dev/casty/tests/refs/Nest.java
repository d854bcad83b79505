package dev.casty.tests.refs;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import org.jspecify.annotations.Nullable;

/** Stores the ref of a child of its own class, and asks that child. */
@Actor
@Durable
final class Nest {
    record Depth(int wanted) {}

    @Nullable
    NestRef inner;

    @OnStart
    void openInner(NestContext ctx) {
        if (inner != null) {
            ctx.actor("inner", NestRef.spec());
        }
    }

    @On
    int depth(Depth question, NestContext ctx) {
        if (question.wanted() == 0) {
            return 0;
        }
        if (inner == null) {
            inner = ctx.actor("inner", NestRef.spec());
        }
        return 1 + inner.ask(new Depth(question.wanted() - 1));
    }
}
