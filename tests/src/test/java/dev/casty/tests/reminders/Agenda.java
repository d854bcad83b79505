package dev.casty.tests.reminders;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.cluster.Mergeable;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;

/** A mergeable list of reminders that can be edited on both sides of a partition. */
@Actor
@Durable
final class Agenda implements Mergeable<Agenda> {
    record Plan(String what, Duration in) {}

    record Drop(String what) {}

    record Due(String what) {}

    record Look() {}

    TreeSet<String> done = new TreeSet<>();

    @On
    void plan(Plan plan, AgendaContext ctx) {
        ctx.remind(plan.what(), plan.in(), new Due(plan.what()));
    }

    @On
    void drop(Drop plan, AgendaContext ctx) {
        ctx.cancelReminder(plan.what());
    }

    @On
    void due(Due plan) {
        done.add(plan.what());
    }

    @On
    List<String> look(Look question) {
        return List.copyOf(done);
    }

    @Override
    public void merge(Agenda base, Agenda theirs) {
        done.addAll(theirs.done);
    }
}
