package casty.samples.tips;

import casty.samples.tips.User.Credit;
import casty.samples.tips.User.Debit;
import dev.casty.ActorSystem;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

@RestController
class TipController {
    private static final long FEE = 5;
    private static final long MAX_CENTS = 1_000_000;

    private final ActorSystem system;

    TipController(ActorSystem system) {
        this.system = system;
    }

    @PostMapping("/users/{id}/deposits")
    long deposit(
            @PathVariable String id, @RequestParam long cents, @RequestHeader("Idempotency-Key") String requestId) {
        return UserRef.of(system, id).once(id + "/" + nonBlank(requestId)).ask(new Credit(checked(cents)));
    }

    @GetMapping("/users/{id}/balance")
    long balance(@PathVariable String id) {
        return UserRef.of(system, id).ask(new User.GetBalance());
    }

    @PostMapping("/users/{id}/tips")
    long tip(
            @PathVariable String id,
            @RequestParam String to,
            @RequestParam long cents,
            @RequestHeader("Idempotency-Key") String requestId) {
        return payTip(id, to, checked(cents), requestId);
    }

    @PostMapping("/users/{id}/tips-by-email")
    long tipByEmail(
            @PathVariable String id,
            @RequestParam String address,
            @RequestParam long cents,
            @RequestHeader("Idempotency-Key") String requestId) {
        var email = EmailRef.of(system, Addresses.keyOf(address));
        // region lookup
        String author = email.once(id + "/" + nonBlank(requestId)).ask(new Email.GetOwner());
        return payTip(id, author, checked(cents), requestId);
        // endregion lookup
    }

    // region tip
    private long payTip(String from, String to, long cents, String requestId) {
        var reader = UserRef.of(system, from);
        var author = UserRef.of(system, to);
        var platform = UserRef.of(system, "platform");
        var id = from + "/" + nonBlank(requestId);
        return system.transaction(reader, author, platform).once(id).call(tx -> {
            long left = reader.within(tx).ask(new Debit(cents + FEE)); // may refuse
            author.within(tx).ask(new Credit(cents));
            platform.within(tx).ask(new Credit(FEE));
            return left;
        });
    }
    // endregion tip

    private static String nonBlank(String requestId) {
        if (requestId.isBlank()) {
            throw new ResponseStatusException(HttpStatus.BAD_REQUEST, "Idempotency-Key must not be blank");
        }
        return requestId;
    }

    private static long checked(long cents) {
        if (cents < 1 || cents > MAX_CENTS) {
            throw new ResponseStatusException(HttpStatus.BAD_REQUEST, "cents must be between 1 and " + MAX_CENTS);
        }
        return cents;
    }
}
