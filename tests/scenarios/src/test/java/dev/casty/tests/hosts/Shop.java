package dev.casty.tests.hosts;

import dev.casty.tests.fixtures.Compiled;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** An application with durable actors. Its first argument selects the deployment. */
final class Shop {
    static final String MAIN = "shop.Main";
    static final String DONE = "booked 16 deposits";

    private static final String WALLET = """
        package shop;

        import dev.casty.annotation.*;
        import java.util.*;

        @Actor
        @Durable
        @Keyed("wallet")
        final class Wallet {
            record Deposit(String payer, long euros) {}

            List<Deposit> deposits = new ArrayList<>();

            Wallet(String owner) {}

            @On
            int deposit(Deposit order) {
                deposits.add(order);
                return deposits.size();
            }
        }
        """;

    private static final String PROGRAM = """
        package shop;

        import dev.casty.ActorSystem;
        import dev.casty.cluster.*;
        import dev.casty.journal.FileJournal;
        import dev.casty.postgres.PostgresJournal;
        import java.nio.file.Path;
        import java.time.Duration;

        public final class Main {
            public static void main(String[] args) {
                switch (args[0]) {
                    case "file" -> {
                        try (var system = ActorSystem.builder().journal(FileJournal.at(Path.of(args[1]))).build()) {
                            use(system);
                        }
                    }
                    case "replicas" -> use(DevelopmentCluster.start(2));
                    case "postgres" -> use(
                            DevelopmentCluster.startWithSharedJournal(2, PostgresJournal.at(args[1]).schema(args[2])));
                    case "tls" -> {
                        try (var first = ClusterSystem.start(withTls(Path.of(args[1])).build());
                                var second = ClusterSystem.start(
                                        withTls(Path.of(args[1])).seeds(first.address()).build())) {
                            System.out.println(second.members().size() + " members");
                        }
                    }
                    default -> throw new IllegalArgumentException(args[0]);
                }
            }

            private static ClusterConfig.Builder withTls(Path files) {
                var tls = new ClusterTls(
                        files.resolve("node.pem"), files.resolve("node.key"), files.resolve("authority.pem"));
                return ClusterConfig.local().port(0).joinTimeout(Duration.ofMinutes(1)).tls(tls);
            }

            private static void use(DevelopmentCluster cluster) {
                try (cluster) {
                    use(cluster.node(0));
                }
            }

            /** Uses enough wallets that some are on another node. */
            private static void use(ActorSystem system) {
                int booked = 0;
                for (int i = 0; i < 16; i++) {
                    var wallet = WalletRef.of(system, "owner-" + i);
                    booked += wallet.ask(new Wallet.Deposit("Ada", 1), Duration.ofMinutes(1));
                }
                System.out.println("booked " + booked + " deposits");
            }
        }
        """;

    private Shop() {}

    /** Returns the folder with the classes. */
    static Path compile(Path parent) throws IOException {
        var sources = Map.of("Wallet.java", WALLET, "Main.java", PROGRAM);
        return Compiled.withCasty(Files.createDirectory(parent.resolve("shop")), sources)
                .requireSuccess()
                .folder();
    }
}
