package dev.casty.testkit.contract;

import dev.casty.cluster.authority.Authority;
import dev.casty.testkit.SharedMemoryJournal;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SharedMemoryJournalTest {
    private final SharedMemoryJournal journal = new SharedMemoryJournal();

    @ParameterizedTest
    @EnumSource
    void obeysTheSharedJournalRule(SharedJournalRule rule) {
        rule.check(journal);
    }

    @ParameterizedTest
    @EnumSource
    void obeysTheAuthorityRule(AuthorityRule rule) {
        try (var opened = journal.openShared()) {
            rule.check(Authority.in(opened));
        }
    }
}
