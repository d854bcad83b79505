package casty.samples.kafka;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.Provided;
import dev.casty.annotation.Retry;
import dev.casty.stream.Emitted;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Publishes one account's events. A failed attempt is retried before the next event. */
// region follower
@Actor
@Keyed("publisher")
final class BalancePublisher {
    private final String owner;
    private final Producer<String, String> producer;

    BalancePublisher(String owner, @Provided Producer<String, String> producer) {
        this.owner = owner;
        this.producer = producer;
    }

    @On
    @Retry(maxBackoff = "5s")
    void publish(Emitted<Account.Booked> emitted) throws InterruptedException, ExecutionException {
        var balance = Long.toString(emitted.event().balance());
        var record = new ProducerRecord<>(Clients.BALANCES, owner, balance);
        record.headers().add("position", emitted.position().text().getBytes(StandardCharsets.UTF_8));
        producer.send(record).get();
    }
}
// endregion follower
