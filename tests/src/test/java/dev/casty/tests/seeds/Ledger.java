package dev.casty.tests.seeds;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Records each message and its outcome. Not thread-safe, because a simulation runs only one thread at a time. */
final class Ledger {
    /** Identifies a message by its sender, receiver and sequence number. */
    record Key(String sender, String receiver, int number) {}

    private final Map<Key, List<String>> outcomes = new LinkedHashMap<>();
    private final Map<String, Integer> lastHandled = new LinkedHashMap<>();
    private final Map<String, Integer> lastSent = new LinkedHashMap<>();
    private final List<String> violations = new ArrayList<>();
    private final List<Key> unanswered = new ArrayList<>();

    Key send(String sender, String receiver) {
        int number = lastSent.merge(sender + " to " + receiver, 1, Integer::sum);
        var key = new Key(sender, receiver, number);
        outcomes.put(key, new ArrayList<>());
        return key;
    }

    /** Records that the handler of a message has started. */
    void handled(Key key) {
        outcome(key, "handled");
        var pair = key.sender() + " to " + key.receiver();
        var before = lastHandled.put(pair, key.number());
        if (before != null && before >= key.number()) {
            violation(pair + ": " + key.number() + " was handled after " + before);
        }
    }

    /** Records that a message became a dead letter. */
    void dead(Key key) {
        outcome(key, "dead");
    }

    void asked(Key key) {
        unanswered.add(key);
    }

    /** Records the reply to an ask, or its failure. A rejection counts as the outcome of the message. */
    void answered(Key key, boolean refused) {
        if (!unanswered.remove(key)) {
            violation("answered twice: " + key);
        }
        if (refused) {
            outcome(key, "refused");
        }
    }

    private void outcome(Key key, String what) {
        outcomes.get(key).add(what);
    }

    void violation(String what) {
        violations.add(what);
    }

    int sent() {
        return outcomes.size();
    }

    int handledCount() {
        return (int) outcomes.values().stream()
                .filter(all -> all.contains("handled"))
                .count();
    }

    /** Returns the violations, which are empty if every message was handled once or reported as lost. */
    List<String> findings() {
        var found = new ArrayList<>(violations);
        outcomes.forEach((key, what) -> {
            if (what.size() != 1) {
                found.add(key + ": " + (what.isEmpty() ? "lost without a word" : what.toString()));
            }
        });
        unanswered.forEach(key -> found.add("never answered: " + key));
        return found;
    }
}
