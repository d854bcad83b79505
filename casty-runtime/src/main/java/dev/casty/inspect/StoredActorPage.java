package dev.casty.inspect;

import java.util.List;

/**
 * One page of the results of {@link Operations#search}.
 *
 * @param actors the actors on this page
 * @param next the cursor that continues the search; empty if it is finished
 * @param gaps the reasons why actors may be missing, such as an unreachable node; usually empty
 * @since 0.1.0
 */
public record StoredActorPage(List<Match> actors, String next, List<String> gaps) {
    public StoredActorPage {
        actors = List.copyOf(actors);
        gaps = List.copyOf(gaps);
    }

    /**
     * An actor with a stored state.
     *
     * @param path the actor's path
     * @param type its class name, such as {@code "Cart"}
     * @param node the node that has read the state; with a shared journal, not necessarily its owner
     */
    public record Match(String path, String type, String node) {}
}
