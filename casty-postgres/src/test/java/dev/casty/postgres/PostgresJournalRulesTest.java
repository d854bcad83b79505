package dev.casty.postgres;

import dev.casty.cluster.authority.Authority;
import dev.casty.testkit.contract.AuthorityRule;
import dev.casty.testkit.contract.JournalRule;
import dev.casty.testkit.contract.SharedJournalRule;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the contract tests against the PostgreSQL journal. */
class PostgresJournalRulesTest {
    @ParameterizedTest
    @EnumSource
    void obeysTheRule(JournalRule rule) {
        rule.check(TestDatabase.journal());
    }

    @ParameterizedTest
    @EnumSource
    void obeysTheRule(SharedJournalRule rule) {
        rule.check(TestDatabase.journal());
    }

    @ParameterizedTest
    @EnumSource
    void obeysTheRule(AuthorityRule rule) {
        try (var journal = TestDatabase.journal().openShared()) {
            rule.check(Authority.in(journal));
        }
    }
}
