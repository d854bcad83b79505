/** Clustering for Casty: membership, remote messaging, actor placement, replication and failover. */
@SuppressWarnings("module") // dev.casty.testkit is built after this module
module dev.casty.cluster {
    requires transitive dev.casty;
    requires static transitive org.jspecify;
    requires io.netty.codec;
    requires io.netty.handler;
    requires io.netty.transport;
    requires org.slf4j;

    exports dev.casty.cluster;
    exports dev.casty.cluster.authority;
    exports dev.casty.cluster.membership to
            dev.casty.testkit;
    exports dev.casty.cluster.node to
            dev.casty.testkit;
    exports dev.casty.cluster.transport to
            dev.casty.testkit;

    uses dev.casty.cluster.FailureDescriber;

    provides dev.casty.runtime.storage.journal.StateForm with
            dev.casty.cluster.offline.ClusterStateForm;
}
