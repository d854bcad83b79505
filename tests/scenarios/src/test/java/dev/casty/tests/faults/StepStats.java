package dev.casty.tests.faults;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The statistics of one step. */
final class StepStats {
    int sent;
    int received;
    int deadLetters;
    /** Dead letters whose message is unknown. */
    int anonymousDeadLetters;
    /** Messages that went to a killed process, or are among the anonymous dead letters. */
    int lost;

    /** The number of asks per outcome. */
    final Map<String, Integer> outcomes = new TreeMap<>();
    /** The number of activations per station. */
    final Map<String, Integer> activations = new TreeMap<>();

    final List<ObservedEvent> observations = new ArrayList<>();
    long longestAskMillis;

    /**
     * A membership event that a process observed.
     *
     * @param observer the name of the process
     * @param kind the kind of event
     * @param address the member's address
     */
    record ObservedEvent(String observer, String kind, String address) {}

    /** Returns how often a process observed this event for a member. */
    long count(String observer, String kind, String address) {
        return observations.stream()
                .filter(each -> each.equals(new ObservedEvent(observer, kind, address)))
                .count();
    }

    /** Returns the number of completed asks. */
    int asked() {
        return outcomes.values().stream().mapToInt(each -> each).sum();
    }

    @Override
    public String toString() {
        var moved = activations.values().stream().mapToInt(each -> each).sum();
        return "%,d told, %,d messages came, %,d dead letters, %d of unknown fate; asks %s, the longest %,d ms; %d actors began; %d events of members"
                .formatted(
                        sent,
                        received,
                        deadLetters + anonymousDeadLetters,
                        lost,
                        outcomes,
                        longestAskMillis,
                        moved,
                        observations.size());
    }
}
