package dev.casty.postgres.readmodel;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TransactionScopedSqlTest {
    private static final Pattern PATTERN = Pattern.compile(TransactionScopedSql.PATTERN, Pattern.CASE_INSENSITIVE);

    interface Ordinary {
        default List<Object> values() {
            return List.of(Instant.now(), 1L << 40, 0.5, "UPDATE t SET local_time = clock_timestamp(), known = snow()");
        }
    }

    interface Stamping {
        default List<Object> values(long id) {
            return List.of(1L << 40, 0.5, "UPDATE t SET stamp = now() WHERE id = " + id);
        }
    }

    @Test
    void onlyTheSqlOfAClassCounts() {
        assertThat(TransactionScopedSql.findIn(Ordinary.class)).isEmpty();
        assertThat(TransactionScopedSql.findIn(Stamping.class)).contains(Stamping.class.getName() + " uses now");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "set\nlocal role clerk",
                "SET CONSTRAINTS ALL DEFERRED",
                "SELECT pg_catalog.set_config('shop.tenant', ?, true)",
                "VALUES (CURRENT_TIMESTAMP)",
                "SELECT txid_current ()"
            })
    void statementsThatDependOnTheTransactionMatch(String sql) {
        assertThat(sql).containsPattern(PATTERN);
    }
}
