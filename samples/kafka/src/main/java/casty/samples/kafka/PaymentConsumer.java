package casty.samples.kafka;

import dev.casty.ActorSystem;
import dev.casty.AskException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Feeds the records of the payments topic to the accounts. Each node runs one, in the same consumer group. */
final class PaymentConsumer {
    private static final Logger LOG = LoggerFactory.getLogger(PaymentConsumer.class);

    /** Longer than a failover. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final ActorSystem system;
    private final Clients clients;
    private final Producer<String, String> producer;

    PaymentConsumer(ActorSystem system, Clients clients, Producer<String, String> producer) {
        this.system = system;
        this.clients = clients;
        this.producer = producer;
    }

    /** Consumes until {@code isRunning} returns false. After a failure, it starts again at the committed offsets. */
    void run(BooleanSupplier isRunning) throws InterruptedException {
        while (isRunning.getAsBoolean()) {
            try (var consumer = clients.consumer("accounts")) {
                consumer.subscribe(List.of(Clients.PAYMENTS));
                while (isRunning.getAsBoolean()) {
                    poll(consumer);
                }
            } catch (AskException | KafkaException | ExecutionException e) {
                LOG.warn("Consuming {} failed, and resumes at the committed offsets", Clients.PAYMENTS, e);
                Thread.sleep(Duration.ofSeconds(1));
            }
        }
    }

    // region consume
    private void poll(KafkaConsumer<String, String> consumer) throws InterruptedException, ExecutionException {
        var records = consumer.poll(Duration.ofMillis(500));
        for (var record : records) {
            book(record);
        }
        if (!records.isEmpty()) {
            consumer.commitSync();
        }
    }

    private void book(ConsumerRecord<String, String> record) throws InterruptedException, ExecutionException {
        Account.Book payment;
        try {
            payment = parse(record);
        } catch (IllegalArgumentException malformed) {
            reject(record);
            return;
        }
        var source = record.topic() + "-" + record.partition();
        AccountRef.of(system, record.key()).once(source, record.offset()).ask(payment, TIMEOUT);
    }
    // endregion consume

    /** The limit makes the key valid for both the account and its follower, even if all characters are escaped. */
    private static Account.Book parse(ConsumerRecord<String, String> record) {
        if (record.key() == null || record.key().isEmpty() || record.key().length() > 64) {
            throw new IllegalArgumentException("a payment must have a key of 1 to 64 characters");
        }
        return new Account.Book(Integer.parseInt(record.value()));
    }

    private void reject(ConsumerRecord<String, String> record) throws InterruptedException, ExecutionException {
        LOG.warn(
                "The record {}-{}@{} is malformed, and is copied to {}",
                record.topic(),
                record.partition(),
                record.offset(),
                Clients.REJECTED);
        producer.send(new ProducerRecord<>(Clients.REJECTED, record.key(), record.value()))
                .get();
    }
}
