package dev.casty.postgres.journal.batch;

import dev.casty.journal.QueryableState;
import dev.casty.journal.QueryableStates;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The part of a batch that writes queryable states. Batches without such states leave it out. */
public record StateRows(String sql, @Nullable QueryableStates keys) {
    /** Common table expressions that depend on {@code batch}. A state without a type is deleted. */
    private static final String WRITTEN = """
        , shown AS MATERIALIZED (
            SELECT * FROM unnest(?::text[], ?::text[], ?::text[], ?::text[]%1$s) AS s (key, type, behavior, state%2$s)
        ), hidden AS (
            DELETE FROM {state} o USING batch, shown s WHERE s.type IS NULL AND o.key = ANY (ARRAY [s.key])
        ), state AS (
            INSERT INTO {state} (key, type, behavior, changed_at, state%2$s)
            SELECT s.key, s.type, s.behavior, now(), s.state::jsonb%3$s FROM batch, shown s WHERE s.type IS NOT NULL
            ON CONFLICT (key) DO UPDATE SET type = excluded.type, behavior = excluded.behavior,
                changed_at = excluded.changed_at, state = excluded.state%4$s
        )\
        """;

    static final StateRows NONE = new StateRows("", null);
    static final StateRows WITHOUT_KEYS = new StateRows(WRITTEN.formatted("", "", "", ""), null);

    /** Returns the variant that also writes the {@link KeyColumn}. */
    static StateRows withKeys(QueryableStates states) {
        return new StateRows(
                WRITTEN.formatted(
                        ", ?::text[]", ", actor_key", ", s.actor_key::text[]", ", actor_key = excluded.actor_key"),
                states);
    }

    /** Adds the parameters of {@link #sql}. */
    void addParameters(List<EntryRun> runs, List<Object> parameters) {
        if (sql.isEmpty()) {
            return;
        }
        var changed = runs.stream().filter(EntryRun::changesQueryableState).toList();
        parameters.add(changed.stream().map(EntryRun::key).toArray(String[]::new));
        parameters.add(column(changed, QueryableState::type));
        parameters.add(column(changed, QueryableState::behavior));
        parameters.add(column(changed, QueryableState::json));
        var states = keys;
        if (states != null) {
            parameters.add(changed.stream()
                    .map(each -> KeyColumn.value(states, each.key(), each.queryableState()))
                    .toArray(String[]::new));
        }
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
