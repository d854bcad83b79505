/** A web dashboard for inspecting and repairing a running actor system or cluster. */
module dev.casty.dashboard {
    requires transitive dev.casty;
    requires static transitive org.jspecify;
    requires io.netty.handler;
    requires jdk.httpserver;
    requires org.slf4j;
    requires tools.jackson.core;

    exports dev.casty.dashboard;
}
