package casty.samples.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.casty.depth.Depth;
import dev.casty.depth.FreePorts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills the broker and three nodes in turn while payments flow. Every payment has a different amount, so the published
 * balances reveal a lost, repeated or reordered payment or event. A failure leaves the logs in the temporary directory.
 */
@EnabledIfSystemProperty(named = "casty.depth", matches = "release|\\d+")
class KafkaKillsTest {
    private static final int KILLS = Depth.of(0, 0, 12);
    private static final int ACCOUNTS = 12;
    private static final int PAYMENTS_PER_KILL = 300;
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private final List<JavaProcess> processes = new ArrayList<>();
    private final Map<String, List<Long>> expected = new TreeMap<>();
    private final Map<String, List<Long>> published = new TreeMap<>();
    private final Map<String, String> byPosition = new HashMap<>();
    private final Set<String> rejected = new HashSet<>();
    private int payments;
    private int duplicates;

    @AfterEach
    void stop() {
        processes.forEach(JavaProcess::close);
    }

    @Test
    void everyRecordTakesEffectOnceAndEveryEventIsPublishedInOrder(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        var broker = Broker.start(directory, FreePorts.reserve(), FreePorts.reserve());
        processes.add(broker.process());
        startNodes(broker.clients(), directory);
        try (var producer = broker.clients().producer();
                var reader = broker.clients().consumer("test")) {
            reader.subscribe(List.of(Clients.BALANCES, Clients.REJECTED));
            producer.send(new ProducerRecord<>(Clients.PAYMENTS, "owner 0", "ten"))
                    .get();
            producer.send(new ProducerRecord<>(Clients.PAYMENTS, null, "10")).get();

            for (int kill = 0; kill < KILLS; kill++) {
                int before = payments;
                pay(producer, PAYMENTS_PER_KILL);
                read(reader, () -> byPosition.size() >= before + PAYMENTS_PER_KILL / 10);
                System.out.printf("kill %d with %d events outstanding%n", kill + 1, payments - byPosition.size());
                processes.get(kill % processes.size()).killAndRestart();
                read(reader, () -> byPosition.size() >= payments);
            }
            // These follow any record that is consumed again, so their balances would include it.
            pay(producer, ACCOUNTS);
            read(reader, () -> byPosition.size() >= payments && rejected.size() >= 2);
        }

        System.out.printf("%d payments, %d kills, %d duplicate events read%n", payments, KILLS, duplicates);
        assertThat(published).isEqualTo(expected);
        assertThat(rejected).containsExactlyInAnyOrder("ten", "10");
    }

    private void startNodes(Clients clients, Path directory) throws IOException {
        var ports = Stream.generate(FreePorts::reserve)
                .limit(3)
                .map(String::valueOf)
                .toList();
        var founders = ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        for (var port : ports) {
            var journal = directory.resolve("node-" + port).toString();
            processes.add(new JavaProcess(
                    Path.of(journal + ".log"),
                    Node.class.getName(),
                    clients.bootstrapServers(),
                    port,
                    founders,
                    journal));
        }
    }

    private void pay(Producer<String, String> producer, int count) throws Exception {
        var sent = new ArrayList<Future<?>>();
        for (int i = 0; i < count; i++) {
            int cents = ++payments;
            var owner = "owner " + cents % ACCOUNTS;
            var balances = expected.computeIfAbsent(owner, _ -> new ArrayList<>());
            balances.add((balances.isEmpty() ? 0 : balances.getLast()) + cents);
            sent.add(producer.send(new ProducerRecord<>(Clients.PAYMENTS, owner, String.valueOf(cents))));
        }
        for (var each : sent) {
            each.get();
        }
    }

    private void read(KafkaConsumer<String, String> reader, BooleanSupplier isDone) {
        await().atMost(LIMIT)
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(1))
                .until(() -> {
                    reader.poll(Duration.ofMillis(200)).forEach(this::note);
                    return isDone.getAsBoolean();
                });
    }

    private void note(ConsumerRecord<String, String> record) {
        if (record.topic().equals(Clients.REJECTED)) {
            rejected.add(record.value());
            return;
        }
        var position = new String(record.headers().lastHeader("position").value(), StandardCharsets.UTF_8);
        var earlier = byPosition.putIfAbsent(position, record.value());
        if (earlier == null) {
            published.computeIfAbsent(record.key(), _ -> new ArrayList<>()).add(Long.valueOf(record.value()));
        } else {
            assertThat(record.value()).as("the event at %s", position).isEqualTo(earlier);
            duplicates++;
        }
    }
}
