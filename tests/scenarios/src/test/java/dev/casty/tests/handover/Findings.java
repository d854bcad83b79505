package dev.casty.tests.handover;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The violations of one deployment. Thread-safe. */
final class Findings {
    enum Kind {
        STALE_READ,
        /** Work that the remaining instance didn't finish by itself. */
        STRANDED,
        REPEATED_MAILS,
        REORDERED_MAILS,
        /** A payment or a mail that is missing even after a restart. */
        LOST,
        /** An entry that an account has twice, or shouldn't have at all. */
        DOUBLED,
        WRONG_REPLY
    }

    private static final int EXAMPLES = 3;

    private final Plan plan;
    private final Map<Kind, Set<String>> found = new TreeMap<>();

    Findings(Plan plan) {
        this.plan = plan;
    }

    synchronized void add(Kind kind, String description) {
        found.computeIfAbsent(kind, _ -> new TreeSet<>()).add(description);
    }

    synchronized List<String> violations() {
        return found.keySet().stream().map(this::describe).toList();
    }

    private String describe(Kind kind) {
        var all = found.get(kind);
        return "%s: %d %s, such as %s"
                .formatted(plan, all.size(), kind, all.stream().limit(EXAMPLES).toList());
    }
}
