package casty.samples.billing;

import dev.casty.ActorSystem;
import dev.casty.query.Page;
import dev.casty.stream.Logged;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Email;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Positive;
import jakarta.validation.constraints.Size;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

@RestController
record BillingController(ActorSystem system, JdbcClient db) {
    record Order(
            @NotNull @Email @Size(max = 254) String email,
            @Positive int cents) {}

    record Debtor(String customer, Instant dueSince, long owed) {}

    @PutMapping("/customers/{id}")
    void subscribe(@PathVariable String id, @Valid @RequestBody Order order) {
        SubscriptionRef.of(system, id).ask(new Subscription.Subscribe(order.email(), order.cents()));
    }

    @PostMapping("/customers/{id}/invoices")
    void invoiceNow(@PathVariable String id, @RequestHeader("Idempotency-Key") String key) {
        subscription(id).once(key).ask(new Subscription.Renew());
    }

    @PostMapping("/customers/{id}/invoices/{number}/transfer")
    void transferReceived(@PathVariable String id, @PathVariable int number) {
        DunningRef.of(system, id, number).once("transfer").ask(new Dunning.TransferReceived());
    }

    // region history
    @GetMapping("/customers/{id}/history")
    Page<Logged<Subscription.Event>> history(@PathVariable String id, @RequestParam(defaultValue = "") String page) {
        return subscription(id).history().newestFirst().page(50, page);
    }
    // endregion history

    @DeleteMapping("/customers/{id}")
    void forget(@PathVariable String id) {
        subscription(id).ask(new Subscription.Forget());
    }

    // region query
    @GetMapping("/past-due")
    Page<Debtor> pastDue(@RequestParam(defaultValue = "1") int days, @RequestParam(defaultValue = "") String page) {
        return SubscriptionRef.view(system)
                .dueSinceBefore(today().minus(Duration.ofDays(days - 1L)))
                .orderByDueSince()
                .page(50, page)
                .map(each ->
                        new Debtor(each.key(), each.row().dueSince(), each.row().owed()));
    }
    // endregion query

    // region await
    @GetMapping("/revenue")
    List<Map<String, Object>> revenue() {
        if (!system.projections().await("revenue", Duration.ofSeconds(10))) {
            throw new ResponseStatusException(HttpStatus.SERVICE_UNAVAILABLE, "The report is being rebuilt");
        }
        return db.sql("SELECT month, cents FROM revenue ORDER BY month").query().listOfRows();
    }
    // endregion await

    /** A page token is valid only for the same filter, which must therefore not change from second to second. */
    private Instant today() {
        return system.clock().instant().truncatedTo(ChronoUnit.DAYS);
    }

    private SubscriptionRef subscription(String id) {
        return SubscriptionRef.find(system, id).orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
    }
}
