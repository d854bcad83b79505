package dev.casty.tests.replicas;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import dev.casty.cluster.ClusterSystem;
import dev.casty.cluster.Mergeable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A durable parent of durable {@link Tally} children. */
@Actor
@Durable
final class Abacus implements Mergeable<Abacus> {
    record Add(String tally, long number) {}

    record Look(String tally) {}

    record Delete(String tally) {}

    record Where() {}

    record Fail() {}

    record Find(String tally) {}

    Map<String, TallyRef> tallies = new HashMap<>();

    @OnStart
    void openTallies(AbacusContext ctx) {
        tallies.keySet().forEach(name -> ctx.actor(name, TallyRef.spec()));
    }

    @On
    TallyRef find(Find question, AbacusContext ctx) {
        return tallies.computeIfAbsent(question.tally(), name -> ctx.actor(name, TallyRef.spec()));
    }

    @On
    List<Long> add(Add add, AbacusContext ctx) {
        return find(new Find(add.tally()), ctx).ask(new Tally.AddAndTell(add.number()));
    }

    @On
    List<Long> look(Look look, AbacusContext ctx) {
        return find(new Find(look.tally()), ctx).ask(new Tally.All());
    }

    @On
    void delete(Delete delete, AbacusContext ctx) {
        find(new Find(delete.tally()), ctx).ask(new Tally.Delete());
        tallies.remove(delete.tally());
    }

    @On
    String where(Where where, AbacusContext ctx) {
        return ClusterSystem.of(ctx.system()).nodeId();
    }

    @On
    void fail(Fail fail) {
        throw new IllegalStateException("as it was told");
    }

    @Override
    public void merge(Abacus base, Abacus theirs) {
        // Each child has its own state.
        theirs.tallies.forEach(tallies::putIfAbsent);
    }
}
