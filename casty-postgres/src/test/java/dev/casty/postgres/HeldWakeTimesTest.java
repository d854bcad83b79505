package dev.casty.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.journal.Claim;
import dev.casty.journal.Due;
import dev.casty.journal.Entry.Kind;
import dev.casty.journal.OpenJournal;
import dev.casty.journal.WakeTime;
import dev.casty.runtime.storage.commit.Commit;
import dev.casty.runtime.storage.commit.CommitEntry;
import dev.casty.runtime.storage.commit.EntryContent;
import dev.casty.runtime.storage.readmodel.Attachments;
import dev.casty.runtime.storage.readmodel.ReadModels;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The wake time of a running sender is kept in memory, and its row has a constant that makes any new owner wake it. */
class HeldWakeTimesTest {
    private static final Claim FIRST = new Claim(1, 1);
    private static final Claim SECOND = new Claim(1, 2);
    private static final Set<Integer> RANGE = Set.of(1);

    private final Sql sql = new Sql();

    private static void write(
            OpenJournal journal, @Nullable Claim claim, String key, long sequence, long wakeMillis, boolean isHeld) {
        var attachments = Attachments.NONE.withWakeHeldUntil(isHeld ? wakeMillis : 0);
        var content = new EntryContent.Sealed(WakeTime.put(wakeMillis, new byte[1]), null, attachments);
        var entry = new CommitEntry(claim, key, sequence, Kind.CHANGE, content);
        FutureReceipt.of(receipt -> Commit.of(entry, receipt).submitTo(journal)).join();
    }

    @Test
    void neitherRenewalsNorPollsChangeTheColumn() {
        try (var open = sql.journal().open()) {
            write(open, null, "/busy", 1, 10_000, true);
            write(open, null, "/reminded", 1, 12_000, false);
            write(open, null, "/busy", 2, 19_000, true);
            var version = sql.value("SELECT xmin FROM $.casty_actor WHERE key = '/busy'");

            assertThat(open.due(12_000, 30_000, 1).join()).isEqualTo(new Due(List.of("/reminded"), 19_000));
            assertThat(sql.value("SELECT xmin FROM $.casty_actor WHERE key = '/busy' AND wake_at = 'epoch'"))
                    .isEqualTo(version);
        }
    }

    @Test
    void anActorThatStopsRenewingIsReportedUntilItWritesAgain() {
        try (var open = sql.journal().open()) {
            write(open, null, "/failed", 1, 10_000, true);

            assertThat(open.due(5_000, 10_000, 10).join()).isEqualTo(new Due(List.of(), 10_000));
            assertThat(open.due(10_000, 15_000, 10).join()).isEqualTo(new Due(List.of("/failed"), 15_000));
            assertThat(open.due(15_000, 20_000, 10).join().keys()).containsExactly("/failed");
            write(open, null, "/failed", 2, WakeTime.NEVER, false);
            assertThat(open.due(20_000, 25_000, 10).join()).isEqualTo(Due.NOTHING);
        }
    }

    @Test
    void aHoldCanBeExtendedUntilItIsReleased() {
        try (var open = sql.journal().open()) {
            var holds = Objects.requireNonNull(ReadModels.of(open).wakeHolds());
            write(open, null, "/waiting", 1, 10_000, true);

            assertThat(holds.extend("/waiting", 18_000)).isTrue();
            assertThat(open.due(10_000, 15_000, 10).join()).isEqualTo(new Due(List.of(), 18_000));
            assertThat(open.due(18_000, 23_000, 10).join().keys()).containsExactly("/waiting");
            assertThat(holds.extend("/waiting", 26_000)).isFalse();
        }
    }

    @Test
    void aRestartedProcessWakesTheLatestSendersFirst() {
        try (var open = sql.journal().open()) {
            for (var key : List.of("/a", "/b", "/c")) {
                write(open, null, key, 1, 10_000, true);
            }
        }
        sql.run("UPDATE $.casty_actor SET changed_at = changed_at - interval '30 s' WHERE key <> '/b'");

        try (var open = sql.journal().open()) {
            assertThat(open.due(1_000, 6_000, 1).join().keys()).containsExactly("/b");
        }
    }

    @Test
    void aRestartedProcessFindsTheActorAtOnce() {
        try (var open = sql.journal().open()) {
            write(open, null, "/busy", 1, 10_000, true);
        }
        try (var open = sql.journal().open()) {
            assertThat(open.due(1_000, 6_000, 10).join().keys()).containsExactly("/busy");
        }
    }

    @Test
    void aNodeFindsTheActorAtOnceWheneverItTakesOverTheRange() {
        try (var first = sql.journal().openShared();
                var second = sql.journal().openShared()) {
            assertThat(second.due(RANGE, 500, 5_500, 10).join()).isEqualTo(Due.NOTHING);
            first.fence(FIRST.range(), FIRST.token()).join();
            write(first, FIRST, "busy", 1, 10_000, true);
            assertThat(first.due(RANGE, 1_000, 6_000, 10).join().keys()).isEmpty();

            second.fence(SECOND.range(), SECOND.token()).join();

            assertThat(second.due(RANGE, 1_000, 6_000, 10).join().keys()).containsExactly("busy");
        }
    }

    @Test
    void aPreviousOwnerLeavesTheRowToTheNewOne() {
        try (var first = sql.journal().openShared();
                var second = sql.journal().openShared()) {
            first.fence(FIRST.range(), FIRST.token()).join();
            write(first, FIRST, "busy", 1, 10_000, true);
            second.fence(SECOND.range(), SECOND.token()).join();
            write(second, SECOND, "busy", 2, 19_000, true);

            assertThat(first.due(Set.of(2), 10_000, 15_000, 10).join()).isEqualTo(Due.NOTHING);
            assertThat(second.due(RANGE, 10_000, 15_000, 10).join()).isEqualTo(new Due(List.of(), 19_000));
        }
    }
}
