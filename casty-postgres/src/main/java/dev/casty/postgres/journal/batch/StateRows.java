package dev.casty.postgres.journal.batch;

import dev.casty.journal.QueryableState;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The part of a batch that writes queryable states. Batches without such states leave it out. */
public final class StateRows {
    /** Common table expressions that depend on {@code batch}. A state without a type is deleted. */
    static final String WRITTEN = """
        , shown AS MATERIALIZED (
            SELECT * FROM unnest(?::text[], ?::text[], ?::text[], ?::text[]) AS s (key, type, behavior, state)
        ), hidden AS (
            DELETE FROM {state} o USING batch, shown s WHERE s.type IS NULL AND o.key = s.key
        ), state AS (
            INSERT INTO {state} (key, type, behavior, changed_at, state)
            SELECT s.key, s.type, s.behavior, now(), s.state::jsonb FROM batch, shown s WHERE s.type IS NOT NULL
            ON CONFLICT (key) DO UPDATE SET type = excluded.type, behavior = excluded.behavior,
                changed_at = excluded.changed_at, state = excluded.state
        )\
        """;

    private StateRows() {}

    /** Returns the parameters of {@link #WRITTEN}. */
    static List<Object> parameters(List<EntryRun> runs) {
        var changed = runs.stream().filter(EntryRun::changesQueryableState).toList();
        return List.of(
                changed.stream().map(EntryRun::key).toArray(String[]::new),
                column(changed, QueryableState::type),
                column(changed, QueryableState::behavior),
                column(changed, QueryableState::json));
    }

    private static @Nullable String[] column(List<EntryRun> runs, Function<QueryableState, @Nullable String> value) {
        return column(runs.stream().map(EntryRun::queryableState), value);
    }

    /** Returns one column of the states, with null for a missing state. */
    public static @Nullable String[] column(
            Stream<@Nullable QueryableState> states, Function<QueryableState, @Nullable String> value) {
        return states.map(each -> each == null ? null : value.apply(each)).toArray(String[]::new);
    }
}
