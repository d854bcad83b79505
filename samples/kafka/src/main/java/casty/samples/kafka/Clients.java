package casty.samples.kafka;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Creates the sample's topics and Kafka clients. Keys are account owners, and values are cents as text. */
record Clients(String bootstrapServers) {
    static final String PAYMENTS = "payments";
    static final String BALANCES = "balances";
    static final String REJECTED = "payments-rejected";

    private static final int PARTITIONS = 3;

    /** Waits for a broker that is still starting. */
    void createTopics() throws InterruptedException, ExecutionException {
        var topics = Stream.of(PAYMENTS, BALANCES, REJECTED)
                .map(name -> new NewTopic(name, PARTITIONS, (short) 1))
                .toList();
        try (var admin =
                Admin.create(Map.of("bootstrap.servers", bootstrapServers, "default.api.timeout.ms", 180_000))) {
            admin.createTopics(topics).all().get();
        }
    }

    Producer<String, String> producer() {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrapServers, "acks", "all", "enable.idempotence", true),
                new StringSerializer(),
                new StringSerializer());
    }

    KafkaConsumer<String, String> consumer(String group) {
        var settings = new HashMap<String, Object>();
        settings.put("bootstrap.servers", bootstrapServers);
        settings.put("group.id", group);
        // Closing a consumer would otherwise commit records that no account has handled.
        settings.put("enable.auto.commit", false);
        settings.put("auto.offset.reset", "earliest");
        settings.put("isolation.level", "read_committed");
        settings.put("session.timeout.ms", 10_000);
        return new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    }
}
