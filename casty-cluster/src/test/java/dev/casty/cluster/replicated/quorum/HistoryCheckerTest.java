package dev.casty.cluster.replicated.quorum;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

/** A paused primary acknowledges late. The checker must tell that from a lost write. */
class HistoryCheckerTest {
    private static final String KEY = "account";

    private final HistoryChecker checker = new HistoryChecker();

    @Test
    void aWriteMayBeAcknowledgedAfterAnUnacknowledgedDeletionRemovedIt() {
        checker.deletes(KEY, writes(1L, 2L));
        checker.acknowledged(KEY, writes(3L));

        assertThatCode(() -> checker.acknowledged(KEY, writes(1L))).doesNotThrowAnyException();
    }

    @Test
    void aWriteThatTheDeletedStateLackedWasLost() {
        checker.deletes(KEY, writes(1L));
        checker.acknowledged(KEY, writes(3L));

        assertThatThrownBy(() -> checker.acknowledged(KEY, writes(1L, 2L))).hasMessageContaining("diverge");
    }

    @Test
    void deletingANewerStateDoesNotExplainTheLossOfAnOlderOne() {
        checker.acknowledged(KEY, writes(1L));
        checker.deletes(KEY, writes(2L));

        assertThatThrownBy(() -> checker.acknowledged(KEY, writes(2L))).hasMessageContaining("diverge");
    }

    @Test
    void deletingAnOlderStateDoesNotExplainTheLossOfANewerOne() {
        checker.deletes(KEY, writes(1L));
        checker.acknowledged(KEY, writes(2L));
        checker.deleted(KEY, writes(1L));

        assertThatThrownBy(() -> checker.opened(KEY, writes())).hasMessageContaining("diverge");
    }

    private static WriteHistory writes(Long... ids) {
        return new WriteHistory(List.of(ids));
    }
}
