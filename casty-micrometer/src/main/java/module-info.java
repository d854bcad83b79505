/** Micrometer integration: metrics for actors, journals and clusters, and thread-local context propagation. */
module dev.casty.micrometer {
    requires transitive dev.casty;
    requires transitive context.propagation;
    requires transitive micrometer.core;
    requires static org.jspecify;
    requires org.slf4j;

    exports dev.casty.micrometer;
}
