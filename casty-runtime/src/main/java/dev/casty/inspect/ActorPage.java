package dev.casty.inspect;

import java.util.List;

/**
 * One page of the results of an {@link ActorQuery}.
 *
 * @param actors the actors on this page, in the query's sort order
 * @param found the total number of actors that match the query
 * @since 0.1.0
 */
public record ActorPage(List<ActorSummary> actors, long found) {
    public ActorPage {
        actors = List.copyOf(actors);
    }
}
