package dev.casty.benchmarks.remote;

import java.io.IOException;

/** The kinds of server that the remote process can run. */
enum ServerKind {
    ECHO {
        @Override
        String listen(String... arguments) throws InterruptedException {
            return EchoServer.listen();
        }
    },
    CASTY {
        @Override
        String listen(String... arguments) {
            return CastyNodes.listen();
        }
    },
    ARTERY {
        @Override
        String listen(String... arguments) {
            return ArterySystems.listen();
        }
    },
    /** The second of three replica nodes. */
    REPLICAS {
        @Override
        String listen(String... arguments) throws IOException {
            return CastyReplicas.startFounder();
        }
    },
    /** The third replica node, which takes the address of the second as its argument. */
    REPLICA {
        @Override
        String listen(String... arguments) {
            return CastyReplicas.join(arguments[0]);
        }
    };

    /** Starts listening on a free loopback port, and returns the address. */
    abstract String listen(String... arguments) throws Exception;
}
