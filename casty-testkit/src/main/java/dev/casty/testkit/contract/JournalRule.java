package dev.casty.testkit.contract;

import dev.casty.journal.Due;
import dev.casty.journal.Entry.Kind;
import dev.casty.journal.Journal;
import dev.casty.journal.JournalException;
import dev.casty.journal.WakeTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A contract rule that every {@link Journal} implementation must satisfy.
 *
 * @since 0.1.0
 */
public enum JournalRule {
    /** Acknowledged entries are still present after the journal is reopened. */
    WHAT_WAS_SAFE_IS_THERE_AGAIN(journal -> {
        JournalTester.withOpen(journal, open -> {
            open.append("/a", 1, Kind.CHANGE, "one");
            open.append("/b", 1, Kind.CHANGE, "other");
            open.append("/a", 2, Kind.CHANGE, "two");
        });
        JournalTester.withOpen(journal, open -> {
            open.assertEntries("/a", 2, "CHANGE one", "CHANGE two");
            open.assertEntries("/b", 1, "CHANGE other");
            Check.equal("the keys", Set.of("/a", "/b"), open.keys());
            Check.equal("the number of states", 2L, open.countStates());
            open.append("/a", 3, Kind.CHANGE, "three");
            open.assertEntries("/a", 3, "CHANGE one", "CHANGE two", "CHANGE three");
        });
    }),

    /** A key without entries has no state, and its sequence number is 0. */
    AN_UNKNOWN_KEY_HAS_NOTHING(journal -> JournalTester.withOpen(journal, open -> {
        open.assertEntries("/a", 0);
        Check.equal("the keys", Set.of(), open.keys());
    })),

    /** A read sees all earlier appends to its key, even those that are not acknowledged yet. */
    A_READER_SEES_WHAT_WAS_APPENDED_BEFORE(journal -> JournalTester.withOpen(journal, open -> {
        for (int i = 1; i <= 100; i++) {
            open.submit("/a", i, Kind.CHANGE, "" + i);
        }
        open.assertEntries(
                "/a",
                100,
                IntStream.rangeClosed(1, 100).mapToObj(each -> "CHANGE " + each).toArray(String[]::new));
    })),

    /** A snapshot replaces all earlier entries of its key. */
    A_SNAPSHOT_STANDS_FOR_ALL_BEFORE_IT(journal -> {
        JournalTester.withOpen(journal, open -> {
            open.append("/a", 1, Kind.CHANGE, "one");
            open.append("/a", 2, Kind.SNAPSHOT, "all");
            open.append("/a", 3, Kind.CHANGE, "three");
            open.submit("/b", 1, Kind.CHANGE, "together");
            open.submit("/b", 2, Kind.SNAPSHOT, "all of it");
            open.submit("/b", 3, Kind.CHANGE, "and more");
        });
        JournalTester.withOpen(journal, open -> {
            open.assertEntries("/a", 3, "SNAPSHOT all", "CHANGE three");
            open.assertEntries("/b", 3, "SNAPSHOT all of it", "CHANGE and more");
        });
    }),

    /** A deleted key has no state, and its sequence numbers may continue from the deletion. */
    A_DELETED_KEY_STAYS_DELETED(journal -> {
        JournalTester.withOpen(journal, open -> {
            open.append("/a", 1, Kind.CHANGE, "one");
            open.append("/a", 2, Kind.DELETION, "");
            open.assertEntries("/a", 2);
        });
        JournalTester.withOpen(journal, open -> {
            open.assertEntries("/a", 2);
            Check.equal("the keys", Set.of(), open.keys());
            Check.equal("the number of states", 0L, open.countStates());
            open.append("/a", 3, Kind.CHANGE, "new");
            open.assertEntries("/a", 3, "CHANGE new");
        });
    }),

    /** The sequence numbers of a deleted key may restart at 1. */
    A_DELETED_KEY_MAY_BEGIN_AGAIN(journal -> {
        JournalTester.withOpen(journal, open -> {
            open.submit("/a", 1, Kind.CHANGE, "one");
            open.submit("/a", 2, Kind.DELETION, "");
            open.submit("/a", 1, Kind.CHANGE, "in the same batch");
            open.append("/a", 2, Kind.DELETION, "");
            open.submit("/a", 1, Kind.CHANGE, "later");
            open.append("/a", 2, Kind.CHANGE, "and more");
            open.append("/b", 1, Kind.CHANGE, "one");
            open.append("/b", 2, Kind.DELETION, "");
        });
        JournalTester.withOpen(journal, open -> {
            open.assertEntries("/a", "CHANGE later", "CHANGE and more");
            open.append("/b", 1, Kind.CHANGE, "after a restart");
            open.assertEntries("/b", "CHANGE after a restart");
        });
    }),

    /** An out-of-sequence entry is rejected and has no effect. The error message names its number and key. */
    AN_ENTRY_OUT_OF_ITS_TURN_IS_REFUSED(journal -> JournalTester.withOpen(journal, open -> {
        open.append("/a", 1, Kind.CHANGE, "one");
        for (long wrong : List.of(1L, 3L, 0L)) {
            var rejection = open.expectRejection("/a", wrong, "wrong");
            Check.that(
                    String.valueOf(rejection.getMessage()).contains("entry " + wrong + " of /a"),
                    "the rejection must name the entry and its key, but was: " + rejection.getMessage());
        }
        open.expectRejection("/unknown", 2, "wrong");
        open.append("/a", 2, Kind.CHANGE, "two");
        open.assertEntries("/a", 2, "CHANGE one", "CHANGE two");
        open.assertEntries("/unknown", 0);
    })),

    /** A rejected entry does not affect other entries in the same batch. */
    A_REFUSED_ENTRY_HARMS_NO_OTHER(journal -> {
        var outcomes = new ArrayList<CompletableFuture<Optional<JournalException>>>();
        JournalTester.withOpen(journal, open -> {
            for (int i = 0; i < 100; i++) {
                outcomes.add(open.appendAsync("/" + i, i % 10 == 0 ? 7 : 1, Kind.CHANGE, "x"));
            }
        });
        for (int i = 0; i < 100; i++) {
            Check.equal(
                    "whether entry " + i + " was acknowledged",
                    i % 10 != 0,
                    Check.get(outcomes.get(i)).isEmpty());
        }
        JournalTester.withOpen(
                journal,
                open -> Check.equal("the number of keys", 90, open.keys().size()));
    }),

    /** Receipts are notified in append order, including those of rejected entries. */
    RECEIPTS_COME_IN_ORDER(journal -> {
        var notified = new ConcurrentLinkedQueue<Integer>();
        JournalTester.withOpen(journal, open -> {
            for (int i = 0; i < 1000; i++) {
                int number = i;
                var _ = open.appendAsync("/" + i % 7, i / 7 + (i == 500 ? 5 : 1), Kind.CHANGE, "x")
                        .thenAccept(_ -> notified.add(number));
            }
        });
        Check.equal(
                "the order of the receipts", IntStream.range(0, 1000).boxed().toList(), List.copyOf(notified));
    }),

    /** Only one actor system at a time can have the journal open. */
    IT_BELONGS_TO_ONE_SYSTEM_AT_A_TIME(journal -> {
        JournalTester.withOpen(journal, open -> {
            try {
                journal.open().close();
            } catch (JournalException e) {
                Check.that(
                        String.valueOf(e.getMessage()).matches("(?s).*(open already|is locked).*"),
                        "a second open must report that the journal 'is locked' or is 'open already', but was: "
                                + e.getMessage());
                open.append("/a", 1, Kind.CHANGE, "still here");
                return;
            }
            throw new AssertionError("opening a journal that is already open must fail");
        });
        journal.open().close();
    }),

    /** A closed journal rejects entries, and closing is idempotent. */
    A_CLOSED_JOURNAL_TAKES_NOTHING(journal -> {
        var open = new JournalTester(journal.open());
        open.journal().close();
        open.journal().close();
        var message = open.expectRejection("/a", 1, "late").getMessage();
        Check.that(
                String.valueOf(message).contains("closed"),
                "the rejection must state that the journal is closed, but was: " + message);
    }),

    /** A large entry, of more than 2 MB, is read back unchanged. */
    A_LONG_ENTRY_IS_KEPT_AS_IT_IS(journal -> {
        var text = IntStream.range(0, 400_000).mapToObj(Integer::toString).collect(Collectors.joining(" "));
        JournalTester.withOpen(journal, open -> {
            open.submit("/a", 1, Kind.CHANGE, "before");
            open.submit("/a", 2, Kind.CHANGE, text);
            open.submit("/b", 1, Kind.SNAPSHOT, text);
            open.append("/a", 3, Kind.CHANGE, "after");
        });
        JournalTester.withOpen(journal, open -> {
            open.assertEntries("/a", 3, "CHANGE before", "CHANGE " + text, "CHANGE after");
            open.assertEntries("/b", 1, "SNAPSHOT " + text);
        });
    }),

    /**
     * The wake-up time in a key's last entry determines when the key is due. A due key is reported again later, until a
     * new entry is appended. Applies only to journals that support reminders.
     */
    ACTORS_ARE_WOKEN_IN_TIME(journal -> {
        JournalTester.withOpen(journal, open -> {
            if (open.journal().wakesActors()) {
                open.appendWaking("/late", 1, 3_000);
                open.appendWaking("/soon", 1, 1_000);
                open.appendWaking("/changed", 1, 1_000);
                open.append("/changed", 2, Kind.CHANGE, "never");
                Check.equal(
                        "the due keys before any wake-up time", new Due(List.of(), 1_000), open.due(999, 9_000, 10));
                Check.equal("the first due keys", new Due(List.of("/soon"), 3_000), open.due(2_000, 9_000, 10));
                Check.equal("the next due keys", new Due(List.of("/late"), 9_000), open.due(3_000, 9_500, 1));
                open.append("/soon", 2, Kind.CHANGE, "done");
            }
        });
        JournalTester.withOpen(journal, open -> {
            if (open.journal().wakesActors()) {
                Check.equal("the keys due again", new Due(List.of("/late"), 10_500), open.due(9_500, 10_500, 10));
                open.append("/late", 2, Kind.DELETION, "");
                Check.equal(
                        "the due keys after the deletion",
                        new Due(List.of(), WakeTime.NEVER),
                        open.due(20_000, 30_000, 10));
            }
        });
    });

    @SuppressWarnings("ImmutableEnumChecker") // the consumer is stateless
    private final Consumer<Journal> rule;

    JournalRule(Consumer<Journal> rule) {
        this.rule = rule;
    }

    /**
     * Verifies that a journal satisfies this rule.
     *
     * @param journal an empty journal, which may be opened and closed several times
     * @throws AssertionError if the journal violates the rule
     */
    public void check(Journal journal) {
        rule.accept(journal);
    }
}
