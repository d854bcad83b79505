/** The Casty runtime: actor systems, supervision, serialization, journals and monitoring within one process. */
@SuppressWarnings("module") // the modules in qualified exports are built after this module
module dev.casty {
    requires transitive dev.casty.annotation;
    requires static transitive org.jspecify;
    requires transitive io.netty.buffer;
    requires transitive io.netty.common;
    requires org.slf4j;
    requires static java.management;
    requires static transitive java.sql;
    requires static jdk.httpserver;
    requires static jdk.jfr;
    requires static jdk.management;

    exports dev.casty;
    exports dev.casty.backup;
    exports dev.casty.codec;
    exports dev.casty.health;
    exports dev.casty.inspect;
    exports dev.casty.journal;
    exports dev.casty.query;
    exports dev.casty.saga;
    exports dev.casty.spi;
    exports dev.casty.stream;
    exports dev.casty.telemetry;
    exports dev.casty.topic;
    exports dev.casty.transaction;
    exports dev.casty.runtime.actor.delivery to
            dev.casty.cluster,
            dev.casty.postgres;
    exports dev.casty.runtime.actor.failure to
            dev.casty.cluster;
    exports dev.casty.runtime.actor.host to
            dev.casty.cluster,
            dev.casty.postgres,
            dev.casty.testkit;
    exports dev.casty.runtime.actor.origin to
            dev.casty.cluster;
    exports dev.casty.runtime.actor.send to
            dev.casty.postgres;
    exports dev.casty.runtime.actor.telemetry to
            dev.casty.cluster,
            dev.casty.postgres,
            dev.casty.testkit;
    exports dev.casty.runtime.classfile to
            dev.casty.postgres,
            dev.casty.testkit;
    exports dev.casty.runtime.dispatch to
            dev.casty.cluster,
            dev.casty.testkit;
    exports dev.casty.runtime.durable.effects.stream to
            dev.casty.cluster;
    exports dev.casty.runtime.durable.effects.wakeup to
            dev.casty.cluster;
    exports dev.casty.runtime.durable.inspection to
            dev.casty.cluster,
            dev.casty.journal.tool,
            dev.casty.postgres,
            dev.casty.testkit;
    exports dev.casty.runtime.durable.layout to
            dev.casty.cluster;
    exports dev.casty.runtime.durable.schedule to
            dev.casty.cluster;
    exports dev.casty.runtime.durable.signature to
            dev.casty.cluster,
            dev.casty.journal.tool;
    exports dev.casty.runtime.durable.spec to
            dev.casty.cluster,
            dev.casty.postgres,
            dev.casty.testkit;
    exports dev.casty.runtime.durable.tracked to
            dev.casty.journal.tool;
    exports dev.casty.runtime.readmodel.keys to
            dev.casty.cluster;
    exports dev.casty.runtime.storage to
            dev.casty.cluster;
    exports dev.casty.runtime.durable.transaction to
            dev.casty.cluster;
    exports dev.casty.runtime.storage.backup to
            dev.casty.journal.tool;
    exports dev.casty.runtime.storage.commit to
            dev.casty.cluster,
            dev.casty.postgres,
            dev.casty.testkit;
    exports dev.casty.runtime.storage.file.offline to
            dev.casty.journal.tool;
    exports dev.casty.runtime.storage.journal to
            dev.casty.cluster,
            dev.casty.journal.tool,
            dev.casty.postgres,
            dev.casty.testkit;
    exports dev.casty.runtime.storage.readmodel to
            dev.casty.cluster,
            dev.casty.journal.tool,
            dev.casty.postgres,
            dev.casty.testkit;
    exports dev.casty.runtime.storage.request to
            dev.casty.cluster,
            dev.casty.journal.tool,
            dev.casty.postgres,
            dev.casty.testkit;
    exports dev.casty.runtime.storage.tenure to
            dev.casty.cluster,
            dev.casty.postgres,
            dev.casty.testkit;
    exports dev.casty.runtime.system to
            dev.casty.testkit;
    exports dev.casty.runtime.time to
            dev.casty.cluster,
            dev.casty.postgres,
            dev.casty.testkit;

    // Actors return these collections in place of the JDK's, and libraries such as Jackson create them by class name.
    opens dev.casty.runtime.durable.tracked;
    opens dev.casty.runtime.durable.tracked.watched;

    uses dev.casty.runtime.storage.journal.StateForm;
    uses dev.casty.spi.ActorTypes;
}
