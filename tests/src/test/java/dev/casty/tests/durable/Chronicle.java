package dev.casty.tests.durable;

import dev.casty.codec.Unpacker;
import dev.casty.journal.Entry;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Records the states that the journal has written for each vault, and checks observed states against them. Not
 * thread-safe, because a simulation runs one thread at a time.
 */
final class Chronicle {
    /** Deferred replies for other actors to send. If one is sent several times, only the first counts. */
    final List<Vault.Promise> promises = new ArrayList<>();

    final Map<CompletableFuture<String>, String> stages = new LinkedHashMap<>();

    private final Map<String, List<String>> states = new HashMap<>();
    /** Whether several changes may be coalesced into one entry. */
    private final boolean coalescing;

    private final List<String> violations = new ArrayList<>();
    private int lastMark;

    Chronicle(boolean coalescing) {
        this.coalescing = coalescing;
    }

    /** Returns a unique piece of text. */
    String mark(String what, boolean large) {
        return "[" + what + " " + ++lastMark + (large ? "x".repeat(3_000) : "") + "]";
    }

    private List<String> states(String key) {
        return states.computeIfAbsent(key, _ -> new ArrayList<>(List.of("")));
    }

    /** Returns the last state that was written. */
    String state(String key) {
        return states(key).getLast();
    }

    /** Returns the number of states written so far. */
    int stateCount(String key) {
        return states(key).size() - 1;
    }

    void written(String key, Entry entry) {
        var before = state(key);
        var now = entry.kind() == Entry.Kind.DELETION ? "" : text(entry);
        if (now == null || now.equals(before) && entry.kind() != Entry.Kind.DELETION) {
            return;
        }
        if (entry.kind() != Entry.Kind.DELETION && !now.startsWith(before)) {
            violation(key + ": an entry did not go on from <" + before + ">, but wrote <" + now + ">");
        }
        states(key).add(now);
    }

    private static @Nullable String text(Entry entry) {
        var in = new Unpacker(Unpooled.wrappedBuffer(entry.payload()));
        String text = null;
        for (int left = in.unpackMapHeader(); left > 0; left--) {
            if (in.unpackKey().equals("text")) {
                text = in.unpackString();
            } else {
                in.skip();
            }
        }
        return text;
    }

    /** Checks that an observed text was written, and is no older than state number {@code since}. */
    void seen(String text, String key, int since, String where) {
        var known = states(key).subList(since, states(key).size());
        if (!known.contains(text) && !(coalescing && isBetween(known, text))) {
            violation(where + " of " + key + " shows <" + text + ">, but since then there was only " + known);
        }
    }

    /** Whether the text is an intermediate state that became durable as part of a coalesced write. */
    private static boolean isBetween(List<String> known, String text) {
        for (int i = 1; i < known.size(); i++) {
            if (text.startsWith(known.get(i - 1)) && known.get(i).startsWith(text)) {
                return true;
            }
        }
        return false;
    }

    /** Checks that an acknowledged deletion was written, no earlier than state number {@code since}. */
    void seenDeleted(String key, int since) {
        seen("", key, since, "an acknowledged deletion");
    }

    void violation(String what) {
        violations.add(what);
    }

    List<String> violations() {
        return violations;
    }
}
