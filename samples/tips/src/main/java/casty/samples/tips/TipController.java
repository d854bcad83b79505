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
        return UserRef.of(system, id).once(requestId).ask(new Credit(checked(cents)));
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
        return tip(UserRef.of(system, id), UserRef.of(system, to), checked(cents), id + "/" + requestId);
    }

    // region tip
    private long tip(UserRef reader, UserRef author, long cents, String requestId) {
        var platform = UserRef.of(system, "platform");
        return system.transaction(reader, author, platform).once(requestId).call(tx -> {
            long left = reader.within(tx).ask(new Debit(cents + FEE)); // may refuse
            author.within(tx).ask(new Credit(cents));
            platform.within(tx).ask(new Credit(FEE));
            return left;
        });
    }
    // endregion tip

    private static long checked(long cents) {
        if (cents < 1 || cents > MAX_CENTS) {
            throw new ResponseStatusException(HttpStatus.BAD_REQUEST, "cents must be between 1 and " + MAX_CENTS);
        }
        return cents;
    }
}
