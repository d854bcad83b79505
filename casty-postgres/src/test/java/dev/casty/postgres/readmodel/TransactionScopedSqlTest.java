package dev.casty.postgres.readmodel;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TransactionScopedSqlTest {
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

    @Test
    void aClassWithoutAFileMayHaveAnySql() {
        Runnable withoutFile = () -> {};

        assertThat(TransactionScopedSql.findIn(withoutFile.getClass()))
                .hasValueSatisfying(reason -> assertThat(reason).endsWith("can't be checked without its class file"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "set\nlocal role clerk",
                "SET CONSTRAINTS ALL DEFERRED",
                "SELECT pg_catalog.set_config('shop.tenant', ?, true)",
                "INSERT INTO t VALUES (CURRENT_TIMESTAMP)",
                "WITH n AS (SELECT now() AS at) update t\nset stamp = n.at FROM n",
                "MERGE INTO t USING s ON false WHEN NOT MATCHED THEN INSERT VALUES (now())",
                "SELECT txid_current ()"
            })
    void statementsThatDependOnTheTransactionMatch(String sql) {
        assertThat(TransactionScopedSql.matches(sql)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT sum(v) FROM t WHERE last_update > now() - interval '7 days'",
                "SELECT id FROM t WHERE due < CURRENT_TIMESTAMP OFFSET 1 FOR UPDATE SKIP LOCKED"
            })
    void theTimeInAQueryDoesNotMatch(String sql) {
        assertThat(TransactionScopedSql.matches(sql)).isEmpty();
    }
}
