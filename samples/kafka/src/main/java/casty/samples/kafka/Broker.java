package casty.samples.kafka;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.Uuid;

/** A single Kafka broker on the loopback interface, started from the jars on the class path. */
record Broker(JavaProcess process, Clients clients) implements AutoCloseable {
    /** The log cleaner's default buffer alone would take half of the heap. */
    private static final String SETTINGS = """
        process.roles=broker,controller
        node.id=1
        controller.listener.names=CONTROLLER
        offsets.topic.replication.factor=1
        offsets.topic.num.partitions=1
        group.initial.rebalance.delay.ms=0
        auto.create.topics.enable=false
        log.cleaner.dedupe.buffer.size=2097152
        """;

    /** Starts a broker with its data and its log in an empty directory, and waits until the topics exist. */
    static Broker start(Path directory, int port, int controllerPort)
            throws IOException, InterruptedException, ExecutionException {
        var address = "127.0.0.1:" + port;
        var settings =
                writeSettings(directory, address, "127.0.0.1:" + controllerPort).toString();
        var log = directory.resolve("broker.log");
        new JavaProcess(log, "kafka.tools.StorageTool", "format", "--cluster-id=" + Uuid.randomUuid(), "-c", settings)
                .awaitSuccess();
        var broker = new Broker(new JavaProcess(log, "kafka.Kafka", settings), new Clients(address));
        broker.clients.createTopics();
        return broker;
    }

    private static Path writeSettings(Path directory, String address, String controller) throws IOException {
        var settings = new Properties();
        settings.load(new StringReader(SETTINGS));
        settings.setProperty("listeners", "PLAINTEXT://" + address + ",CONTROLLER://" + controller);
        settings.setProperty("controller.quorum.voters", "1@" + controller);
        settings.setProperty("log.dirs", directory.resolve("kafka").toString());
        var file = directory.resolve("broker.properties");
        try (var out = Files.newOutputStream(file)) {
            settings.store(out, null);
        }
        return file;
    }

    @Override
    public void close() {
        process.close();
    }
}
