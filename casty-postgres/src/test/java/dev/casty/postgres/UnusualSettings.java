package dev.casty.postgres;

import java.util.List;
import java.util.SplittableRandom;

/** Server settings that are legal but rare. Before a release, the tests run with a seeded selection of them. */
final class UnusualSettings {
    private static final List<String> ALL = List.of(
            "extra_float_digits=0",
            "array_nulls=off",
            "bytea_output=escape",
            "default_transaction_isolation=serializable",
            "standard_conforming_strings=off",
            "quote_all_identifiers=on",
            "transform_null_equals=on",
            "intervalstyle=sql_standard",
            "datestyle=German",
            "timezone=Asia/Kathmandu",
            "statement_timeout=30s",
            "idle_in_transaction_session_timeout=60s",
            "synchronous_commit=off",
            "client_min_messages=error",
            "enable_nestloop=off",
            "work_mem=64kB");

    private UnusualSettings() {}

    /** Returns about half of the settings, or all of them for the seed 0. */
    static String[] select(long seed) {
        var random = new SplittableRandom(seed);
        return ALL.stream().filter(_ -> seed == 0 || random.nextBoolean()).toArray(String[]::new);
    }
}
