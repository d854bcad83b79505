/** A journal that stores the state of durable actors in PostgreSQL, and a transactional outbox. */
@SuppressWarnings("module") // dev.casty.journal.tool is built after this module
module dev.casty.postgres {
    requires transitive dev.casty;
    requires transitive java.sql;
    requires java.naming; // the driver's DataSource supports JNDI
    requires static org.checkerframework.checker.qual;
    requires static org.jspecify;
    requires org.postgresql.jdbc;
    requires org.slf4j;

    exports dev.casty.postgres;
    exports dev.casty.postgres.journal to
            dev.casty.journal.tool;
    exports dev.casty.postgres.journal.query to
            dev.casty.journal.tool;

    provides dev.casty.spi.ActorTypes with
            dev.casty.postgres.outbox.CastyActorTypes;
}
