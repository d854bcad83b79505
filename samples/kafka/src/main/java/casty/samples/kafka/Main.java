package casty.samples.kafka;

import dev.casty.ActorSystem;
import dev.casty.journal.FileJournal;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Starts a broker, writes three payments to one topic, and prints the balances that appear in another. */
public final class Main {
    private static final List<String> PAYMENTS = List.of("500", "-120", "70");

    void main() throws Exception {
        var directory = Files.createTempDirectory(Files.createDirectories(Path.of("target")), "kafka");
        var isRunning = new AtomicBoolean(true);
        try (var broker = startBroker(directory);
                var producer = broker.clients().producer();
                var system = ActorSystem.builder()
                        .journal(FileJournal.at(directory.resolve("journal")))
                        .provide(Producer.class, producer)
                        .build();
                var executor = Executors.newSingleThreadExecutor()) {
            var consuming = executor.submit(() -> {
                new PaymentConsumer(system, broker.clients(), producer).run(isRunning::get);
                return null;
            });
            try {
                for (var cents : PAYMENTS) {
                    producer.send(new ProducerRecord<>(Clients.PAYMENTS, "ada", cents))
                            .get();
                }
                printBalances(broker.clients());
            } finally {
                isRunning.set(false);
                consuming.get();
            }
        }
    }

    private static Broker startBroker(Path directory) throws Exception {
        int port;
        int controllerPort;
        try (var first = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var second = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = first.getLocalPort();
            controllerPort = second.getLocalPort();
        }
        return Broker.start(directory, port, controllerPort);
    }

    private static void printBalances(Clients clients) {
        try (var consumer = clients.consumer("printer")) {
            consumer.subscribe(List.of(Clients.BALANCES));
            for (int printed = 0; printed < PAYMENTS.size(); ) {
                var records = consumer.poll(Duration.ofMinutes(1));
                if (records.isEmpty()) {
                    throw new IllegalStateException("no balance was published for a minute");
                }
                records.forEach(record -> IO.println(record.key() + " has " + record.value() + " cents"));
                printed += records.count();
            }
        }
    }
}
