package dev.casty.tests.reports;

import java.util.List;

/** How a program is operated. Any four consecutive seeds combine both kinds of connection with both kinds of projection. */
record Setup(boolean isPooled, boolean usesJpa, int nodes, Tables tables) {
    /** The way in which Casty's tables are created. */
    enum Tables {
        AUTOMATIC,

        /** The journal's scripts are applied before each start, and the journal runs no DDL. */
        SCRIPTED,

        /** The tables of the actors come from the first Flyway files, and Casty adds the others. */
        OLD_FORMAT
    }

    static Setup of(long seed) {
        var tables = List.of(
                Tables.AUTOMATIC,
                Tables.SCRIPTED,
                Tables.AUTOMATIC,
                Tables.OLD_FORMAT,
                Tables.AUTOMATIC,
                Tables.SCRIPTED,
                Tables.AUTOMATIC);
        return new Setup(
                seed % 2 == 0,
                Math.floorMod(seed, 4) < 2,
                seed % 5 == 0 ? 2 : 1,
                tables.get(Math.floorMod(seed, tables.size())));
    }

    boolean isCluster() {
        return nodes > 1;
    }

    String configuration() {
        return (usesJpa ? "JPA" : "JDBC")
                + (isPooled ? ", PgBouncer" : ", direct")
                + (isCluster() ? ", cluster" : ", one process");
    }
}
