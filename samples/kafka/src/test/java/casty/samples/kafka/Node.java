package casty.samples.kafka;

import dev.casty.cluster.ClusterConfig;
import dev.casty.cluster.ClusterSystem;
import dev.casty.journal.FileJournal;
import java.nio.file.Path;
import org.apache.kafka.clients.producer.Producer;

/** A cluster node that consumes payments until it is killed. Arguments: broker, port, founders, journal directory. */
final class Node {
    private Node() {}

    public static void main(String[] arguments) throws InterruptedException {
        var clients = new Clients(arguments[0]);
        var founders = arguments[2].split(",");
        try (var producer = clients.producer();
                var system = ClusterSystem.start(ClusterConfig.lan()
                        .bindHost("127.0.0.1")
                        .port(Integer.parseInt(arguments[1]))
                        .seeds(founders)
                        .founders(founders)
                        .journal(FileJournal.at(Path.of(arguments[3])))
                        .provide(Producer.class, producer)
                        .build())) {
            new PaymentConsumer(system, clients, producer).run(() -> true);
        }
    }
}
