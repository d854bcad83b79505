package casty.samples.checkout;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;

// region till
/** Calls the bank and waits for the response. It stores nothing: a cart retries its charge until there is a reply. */
@Actor
@Keyed("till")
final class Till {
    /** A till makes one call at a time, so this many calls run at once. */
    static final int COUNT = 8;

    record Charge(String customer, int cents) {}

    private static final HttpClient CLIENT = HttpClient.newHttpClient();

    private final URI bank = URI.create(System.getProperty(Bank.ADDRESS_PROPERTY));

    Till(int number) {}

    @On
    Cart.Payment charge(Charge charge, TillContext ctx) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(bank.resolve("/charges"))
                .header("Idempotency-Key", ctx.deliveryId().orElseThrow())
                .timeout(Duration.ofSeconds(2))
                .POST(BodyPublishers.ofString(charge.customer() + " " + charge.cents()))
                .build();
        int status = CLIENT.send(request, BodyHandlers.discarding()).statusCode();
        return switch (status) {
            case 204 -> new Cart.Payment(true);
            case 402 -> new Cart.Payment(false);
            default -> throw new IllegalStateException("the bank responded with status " + status);
        };
    }
}
// endregion till
