/** A web dashboard for inspecting and repairing a running actor system or cluster. */
module dev.casty.dashboard {
    requires transitive dev.casty;
    requires static transitive org.jspecify;
    requires com.fasterxml.jackson.core;
    requires io.netty.handler;
    requires jdk.httpserver;
    requires org.slf4j;
    requires preact;

    exports dev.casty.dashboard;
}
