package dev.casty.tests.replicas;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.util.ArrayList;
import java.util.List;

/** Stores a ref to a {@link Sleeper} in its state. */
@Actor
@Durable
final class Keeper {
    record Keep(SleeperRef sleeper) {}

    record Pass(Sleeper.Note note) {}

    record Look() {}

    List<SleeperRef> kept = new ArrayList<>();

    @On
    void keep(Keep keep) {
        kept.add(keep.sleeper());
    }

    @On
    void pass(Pass pass) {
        kept.getFirst().send(pass.note());
    }

    @On
    Sleeper.Life look(Look question) {
        return kept.getFirst().ask(new Sleeper.Look());
    }
}
