package dev.casty.postgres.readmodel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.postgres.database.Tables;
import dev.casty.postgres.database.ViewTable;
import dev.casty.spi.ViewColumn;
import dev.casty.spi.ViewSelection;
import dev.casty.spi.ViewType;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Which queries a release answers while another release runs on the same tables. */
class ViewPartsTest {
    private static final ViewColumn OWED = ViewColumn.of("owed", Long.class, true);
    private static final ViewParts FIRST = release(1, 1, OWED, standing("GOOD", "LATE"));

    private static ViewColumn standing(String... constants) {
        return ViewColumn.ofEnum("standing", constants, true, constants);
    }

    /** The migration to state version 3 doesn't affect the rows. */
    private static ViewParts release(int version, int stateVersion, ViewColumn... columns) {
        var view = new ViewType<Object, Object>("debtor", version, columns) {
            @Override
            protected boolean isUnaffectedBy(int migration) {
                return migration == 3;
            }

            @Override
            protected Object rowOf(Object actor) {
                throw new UnsupportedOperationException();
            }

            @Override
            protected @Nullable Object[] split(Object row) {
                throw new UnsupportedOperationException();
            }

            @Override
            protected Object join(@Nullable Object[] components) {
                throw new UnsupportedOperationException();
            }
        };
        return new ViewParts(new ViewTable(view, stateVersion, new Tables("", "casty_")));
    }

    /** Returns the columns by which a release can sort, where -1 stands for the actor's name. */
    private static List<Integer> usable(ViewParts own, List<String> writtenByOther) {
        var status = own.subject().parts().stream()
                .map(each -> new ViewRegistry.Part(each, null, 0, !writtenByOther.contains(each)))
                .toList();
        return IntStream.of(-1, 0, 1)
                .filter(each ->
                        own.suffice(status, new ViewSelection(List.of(), each, false), ViewRegistry.Part::isReady))
                .boxed()
                .toList();
    }

    private static void assertUsableInBoth(ViewParts one, ViewParts other, Integer... columns) {
        assertThat(usable(one, other.subject().parts())).containsExactly(columns);
        assertThat(usable(other, one.subject().parts())).containsExactly(columns);
    }

    @Test
    void anotherViewVersionOrStateVersionStopsAllQueries() {
        assertUsableInBoth(FIRST, release(2, 1, OWED, standing("GOOD", "LATE")));
        assertUsableInBoth(FIRST, release(1, 2, OWED, standing("GOOD", "LATE")));
    }

    @Test
    void unaffectedByExemptsOnlyItsOwnMigration() {
        var third = release(1, 3, OWED, standing("GOOD", "LATE"));
        assertUsableInBoth(third, release(1, 2, OWED, standing("GOOD", "LATE")), -1, 0, 1);
        assertUsableInBoth(third, FIRST);
        assertUsableInBoth(third, release(1, 4, OWED, standing("GOOD", "LATE")));
    }

    @Test
    void otherConstantsStopOnlyTheQueriesOnTheirColumn() {
        assertUsableInBoth(FIRST, release(1, 1, OWED, standing("GOOD", "OVERDUE")), -1, 0);
        assertUsableInBoth(FIRST, release(1, 1, OWED, standing("GOOD", "LATE", "LOST")), -1, 0);
        assertUsableInBoth(FIRST, release(1, 1, OWED, ViewColumn.of("standing", String.class, true)), -1, 0);
        assertUsableInBoth(FIRST, release(1, 1, OWED, standing("LATE", "GOOD")), -1, 0, 1);
    }

    @Test
    void rowsWithoutARecordedMeaningAreUsableOnlyWithTheSameFingerprint() {
        var fingerprint = "#" + "1 [owed:Long[], standing:String[GOOD, LATE]]".hashCode();
        assertThat(usable(FIRST, List.of("", "owed_int8", "standing_text", fingerprint)))
                .containsExactly(-1, 0, 1);
        assertThat(usable(FIRST, List.of("", "owed_int8", "standing_text", "#1")))
                .isEmpty();
    }
}
