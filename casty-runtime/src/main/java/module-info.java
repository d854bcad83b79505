/** The Casty runtime: actor systems, supervision, serialization, journals and monitoring within one process. */
@SuppressWarnings("module") // the modules in qualified exports are built after this module
module dev.casty {
    requires transitive dev.casty.annotation;
    requires static transitive org.jspecify;
    requires transitive io.netty.buffer;
    requires transitive io.netty.common;
    requires org.slf4j;
    requires static transitive java.sql;
    requires static jdk.httpserver;
    requires static jdk.jfr;

    exports dev.casty;
    exports dev.casty.codec;
    exports dev.casty.health;
    exports dev.casty.inspect;
    exports dev.casty.journal;
    exports dev.casty.query;
    exports dev.casty.saga;
    exports dev.casty.spi;
    exports dev.casty.stream;
    exports dev.casty.telemetry;
    exports dev.casty.runtime.delivery to
            dev.casty.cluster,
            dev.casty.postgres;
    exports dev.casty.runtime.dispatch to
            dev.casty.testkit;
    exports dev.casty.runtime.host to
            dev.casty.cluster,
            dev.casty.postgres,
            dev.casty.testkit;
    exports dev.casty.runtime.inspection to
            dev.casty.cluster,
            dev.casty.journal.tool,
            dev.casty.testkit;
    exports dev.casty.runtime.journal to
            dev.casty.cluster,
            dev.casty.journal.tool,
            dev.casty.testkit;
    exports dev.casty.runtime.journal.offline to
            dev.casty.journal.tool;
    exports dev.casty.runtime.keys to
            dev.casty.cluster;
    exports dev.casty.runtime.layout to
            dev.casty.cluster;
    exports dev.casty.runtime.readmodel to
            dev.casty.cluster,
            dev.casty.postgres,
            dev.casty.testkit;
    exports dev.casty.runtime.signature to
            dev.casty.cluster,
            dev.casty.journal.tool;
    exports dev.casty.runtime.spec to
            dev.casty.cluster,
            dev.casty.postgres,
            dev.casty.testkit;
    exports dev.casty.runtime.stream to
            dev.casty.cluster;
    exports dev.casty.runtime.system to
            dev.casty.testkit;
    exports dev.casty.runtime.telemetry to
            dev.casty.cluster;
    exports dev.casty.runtime.time to
            dev.casty.cluster,
            dev.casty.testkit;
    exports dev.casty.runtime.tracked to
            dev.casty.journal.tool;

    uses dev.casty.runtime.journal.StateForm;
    uses dev.casty.spi.ActorTypes;
}
