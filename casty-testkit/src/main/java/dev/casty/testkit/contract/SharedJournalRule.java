package dev.casty.testkit.contract;

import dev.casty.journal.Claim;
import dev.casty.journal.Due;
import dev.casty.journal.Entry.Kind;
import dev.casty.journal.SharedJournal;
import dev.casty.journal.WakeTime;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/**
 * Contract tests for {@link SharedJournal} implementations. Each constant is a rule that the journal must obey while
 * two nodes have it open. {@link JournalRule} has the rules that apply to every journal.
 *
 * @since 0.1.0
 */
public enum SharedJournalRule {
    /** A node can read the entries that another node has written, and append to them. */
    NODES_SEE_WHAT_OTHERS_WROTE((one, other) -> {
        one.fence(3, 1);
        one.append(3, 1, "cart", 1, Kind.SNAPSHOT, "a");
        Check.equal("the entries that the other node reads", List.of("a"), other.read("cart"));
        other.fence(3, 2);
        other.append(3, 2, "cart", 2, Kind.CHANGE, "b");
        Check.equal("the entries that the first node reads", List.of("a", "b"), one.read("cart"));
    }),

    /** After a fence, an entry with an older token is rejected and leaves no trace. */
    AN_OLDER_TOKEN_IS_REFUSED((one, other) -> {
        one.fence(3, 1);
        one.append(3, 1, "cart", 1, Kind.SNAPSHOT, "a");
        other.fence(3, 2);
        Check.that(
                one.isSuperseded(3, 1, "cart", 2, "b"),
                "an entry with an older token must fail with a SupersededException");
        Check.that(one.isSuperseded(3, 1, "another", 1, "b"), "a first entry with an older token must also fail");
        Check.equal("the remaining entries", List.of("a"), other.read("cart"));
        other.append(3, 2, "cart", 2, Kind.CHANGE, "c");
    }),

    /** Fencing is idempotent. A fence with an older token has no effect, and returns the current token. */
    THE_GREATEST_TOKEN_COUNTS((one, other) -> {
        Check.equal("the first fence", 5L, one.fence(3, 5));
        Check.equal("the repeated fence", 5L, one.fence(3, 5));
        Check.equal("a fence with an older token", 5L, other.fence(3, 4));
        one.append(3, 5, "cart", 1, Kind.SNAPSHOT, "a");
    }),

    /** A range that has never been fenced rejects all entries. */
    NOTHING_IS_WRITTEN_BEFORE_A_FENCE((one, other) -> Check.that(
            one.isSuperseded(3, 1, "cart", 1, "a"),
            "an entry of a range without a token must fail with a SupersededException")),

    /** Rejecting an entry of one range doesn't affect entries of other ranges, even in the same batch. */
    A_FENCE_CONCERNS_ONE_RANGE((one, other) -> {
        one.fence(3, 1);
        one.fence(4, 1);
        other.fence(3, 2);
        var entries = IntStream.range(0, 200)
                .mapToObj(each -> one.appendAsync(new Claim(3 + each % 2, 1), "cart-" + each, 1, Kind.SNAPSHOT, "a"))
                .toList();
        for (int each = 0; each < entries.size(); each++) {
            Check.equal(
                    "whether entry " + each + " was acknowledged",
                    each % 2 == 1,
                    Check.get(entries.get(each)).isEmpty());
        }
    }),

    /** Once a fence has completed, no entry with an older token is written, even if it was already in flight. */
    NOTHING_OLD_COMES_AFTER_A_FENCE((one, other) -> {
        for (long token = 1; token <= 20; token++) {
            one.fence(3, token * 2);
            var key = "cart-" + token;
            var claim = new Claim(3, token * 2);
            var entries = IntStream.rangeClosed(1, 100)
                    .mapToObj(each ->
                            one.appendAsync(claim, key, each, each == 1 ? Kind.SNAPSHOT : Kind.CHANGE, "" + each))
                    .toList();
            other.fence(3, token * 2 + 1);
            var read = other.read(key);
            long safe =
                    entries.stream().map(Check::get).filter(Optional::isEmpty).count();
            Check.equal("the number of entries that the next owner reads", safe, (long) read.size());
            Check.equal("the final entries", read, one.read(key));
        }
    }),

    /** If two nodes append the same sequence number to a key without a claim, exactly one succeeds. */
    ONE_OF_TWO_WRITES_AN_ENTRY((one, other) -> {
        for (long number = 1; number <= 100; number++) {
            long next = number;
            var first = CompletableFuture.supplyAsync(() -> Check.get(one.appendAsync("lease", next, "one")));
            var second = CompletableFuture.supplyAsync(() -> Check.get(other.appendAsync("lease", next, "other")));
            boolean isFirst = Check.get(first).isEmpty();
            boolean isSecond = Check.get(second).isEmpty();
            Check.that(isFirst != isSecond, "exactly one of two nodes must write entry " + number + " of a key");
            var expected = List.of(isFirst ? "one" : "other");
            Check.equal("the entries that the first node reads", expected, one.read("lease"));
            Check.equal("the entries that the second node reads", expected, other.read("lease"));
        }
    }),

    /** Listing the keys of some ranges returns exactly the keys in those ranges that have a state. */
    RANGES_TELL_THEIR_KEYS((one, other) -> {
        one.fence(3, 1);
        one.fence(4, 1);
        one.append(3, 1, "cart", 1, Kind.SNAPSHOT, "a");
        one.append(4, 1, "account", 1, Kind.SNAPSHOT, "a");
        one.append(4, 1, "session", 1, Kind.SNAPSHOT, "a");
        one.append(4, 1, "session", 2, Kind.DELETION, "");
        Check.get(one.appendAsync("lease", 1, "a"));
        Check.equal(
                "the keys of one range",
                List.of("account"),
                Check.get(other.journal().keys(Set.of(4, 5))));
        Check.equal(
                "the keys of both ranges",
                Set.of("account", "cart"),
                Set.copyOf(Check.get(other.journal().keys(Set.of(3, 4)))));
        Check.equal(
                "the keys of no ranges", List.of(), Check.get(other.journal().keys(Set.of())));
    }),

    /** A query for due actors covers only the given ranges, so each actor is woken by the owner of its range. */
    RANGES_TELL_WHO_IS_DUE((one, other) -> {
        one.fence(3, 1);
        one.fence(4, 1);
        one.appendWaking(3, 1, "cart", 1_000);
        one.appendWaking(4, 1, "account", 2_000);
        one.appendWaking(4, 1, "session", 9_000);
        var journal = other.journal();
        Check.equal("the due keys of another range", Due.NOTHING, Check.get(journal.due(Set.of(5), 5_000, 6_000, 10)));
        Check.equal(
                "the due keys of one range",
                new Due(List.of("account"), 6_000),
                Check.get(journal.due(Set.of(4), 5_000, 6_000, 10)));
        Check.equal(
                "the due keys of both ranges",
                new Due(List.of("cart"), 6_000),
                Check.get(journal.due(Set.of(3, 4), 5_000, 7_000, 10)));
        Check.equal(
                "the keys that are due again",
                new Due(List.of("account"), 7_000),
                Check.get(journal.due(Set.of(3, 4), 6_500, WakeTime.NEVER - 1, 1)));
    }),

    /** When one node closes the journal, the other nodes can continue to use it. */
    ONE_NODE_MAY_CLOSE_IT((one, other) -> {
        one.fence(3, 1);
        one.append(3, 1, "cart", 1, Kind.SNAPSHOT, "a");
        one.journal().close();
        Check.equal("the entries that the other node reads", List.of("a"), other.read("cart"));
        other.fence(3, 2);
        other.append(3, 2, "cart", 2, Kind.CHANGE, "b");
    });

    @SuppressWarnings("ImmutableEnumChecker") // the lambdas are stateless
    private final BiConsumer<SharedJournalTester, SharedJournalTester> rule;

    SharedJournalRule(BiConsumer<SharedJournalTester, SharedJournalTester> rule) {
        this.rule = rule;
    }

    /**
     * Checks that a journal obeys this rule. Blocks until the check is complete.
     *
     * @param journal an empty journal; use a new one for each rule. This method opens it twice, once for each node, and
     *     closes both handles
     * @throws AssertionError if the journal violates the rule, or if an operation fails or times out
     */
    public void check(SharedJournal journal) {
        try (var one = journal.openShared();
                var other = journal.openShared()) {
            rule.accept(new SharedJournalTester(one), new SharedJournalTester(other));
        }
    }
}
