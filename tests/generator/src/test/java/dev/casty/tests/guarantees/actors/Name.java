package dev.casty.tests.guarantees.actors;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;

/** A unique value, whose state is deleted when it is free. It declares no refusal, so an abort restarts it. */
@Actor
@Durable
@Keyed("shop.name")
final class Name {
    static final int FREE = -1;

    record Take(int owner) {}

    record Release() {}

    record Owner() {}

    int owner = FREE;

    Name(int name) {}

    @On
    boolean take(Take take) {
        boolean isFree = owner == FREE;
        owner = isFree ? take.owner() : owner;
        return isFree;
    }

    @On
    void release(Release release, NameContext ctx) {
        ctx.deleteState();
    }

    @On
    int owner(Owner question) {
        return owner;
    }
}
