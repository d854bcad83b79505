package dev.casty.testkit.contract;

import static dev.casty.testkit.contract.JournalTester.bytes;

import dev.casty.cluster.authority.Authority;
import dev.casty.cluster.authority.Register;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Contract tests for {@link Authority} implementations. Each constant is a rule that every authority must obey.
 *
 * @since 0.1.0
 */
public enum AuthorityRule {
    /** A register that has never been written reads as {@link Register#EMPTY}. */
    AN_UNKNOWN_REGISTER_IS_EMPTY(authority -> Check.equal("an unknown register", Register.EMPTY, read(authority))),

    /** Each successful write increments the version, and is visible to later reads. */
    A_CHANGE_COUNTS_THE_VERSION_UP(authority -> {
        Check.equal("the result of the first write", new Register(1, bytes("a")), change(authority, 0, "a"));
        Check.equal("the result of the second write", new Register(2, bytes("b")), change(authority, 1, "b"));
        Check.equal("the register after both writes", new Register(2, bytes("b")), read(authority));
    }),

    /** A write with the wrong expected version has no effect, and returns the register's current content. */
    AN_OLD_VERSION_CHANGES_NOTHING(authority -> {
        change(authority, 0, "a");
        Check.equal(
                "the result of a write with an old version", new Register(1, bytes("a")), change(authority, 0, "b"));
        Check.equal(
                "the result of a write with a future version", new Register(1, bytes("a")), change(authority, 2, "c"));
        Check.equal("the register after the rejected writes", new Register(1, bytes("a")), read(authority));
    }),

    /** Of several concurrent writes with the same expected version, exactly one succeeds. */
    ONE_OF_SEVERAL_SUCCEEDS(authority -> {
        for (int round = 0; round < 50; round++) {
            long version = round;
            var changes = IntStream.range(0, 8)
                    .mapToObj(each ->
                            CompletableFuture.supplyAsync(() -> change(authority, version, version + "/" + each)))
                    .toList();
            var results = changes.stream().map(Check::get).distinct().toList();
            Check.equal("the number of distinct results of eight concurrent writes", 1, results.size());
            Check.equal(
                    "the version after the concurrent writes",
                    version + 1,
                    results.getFirst().version());
        }
    }),

    /** Writing one register doesn't affect another. */
    REGISTERS_ARE_APART(authority -> {
        change(authority, 0, "a");
        Check.equal("another register", Register.EMPTY, Check.get(authority.read("b")));
    }),

    /** Values of 64 KiB and empty values can be written and read back. */
    A_VALUE_HAS_UP_TO_64_KIBIBYTES(authority -> {
        for (var value : List.of(new byte[64 * 1024], new byte[0])) {
            long version = read(authority).version();
            Check.get(authority.change("a", version, value));
            Check.equal("the register after the write", new Register(version + 1, value), read(authority));
        }
    });

    @SuppressWarnings("ImmutableEnumChecker") // the lambdas are stateless
    private final Consumer<Authority> rule;

    AuthorityRule(Consumer<Authority> rule) {
        this.rule = rule;
    }

    /**
     * Checks that an authority obeys this rule. Blocks until the check is complete, waiting up to 30 s for each
     * operation.
     *
     * @param authority an authority in which no register has been written. Use a new one for each rule
     * @throws AssertionError if the authority violates the rule, or if an operation fails or times out
     */
    public void check(Authority authority) {
        rule.accept(authority);
    }

    private static Register read(Authority authority) {
        return Check.get(authority.read("a"));
    }

    private static Register change(Authority authority, long version, String value) {
        return Check.get(authority.change("a", version, bytes(value)));
    }
}
