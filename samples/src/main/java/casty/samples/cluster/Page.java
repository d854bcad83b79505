package casty.samples.cluster;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.cluster.ClusterSystem;

// region page
/** Counts the visits to a page of the shop. */
@Actor
@Keyed("page")
final class Page {
    record Visit(String visitor) {}

    record Visited(int visits, String nodeId) {}

    final String name;
    private int visits;

    Page(String name) {
        this.name = name;
    }

    @On
    Visited visit(Visit visit, PageContext ctx) {
        visits++;
        return new Visited(visits, ClusterSystem.of(ctx.system()).nodeId());
    }
}
// endregion page
