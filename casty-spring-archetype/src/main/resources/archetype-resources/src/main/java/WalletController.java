package $package;

import dev.casty.ActorSystem;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/** The routes of one wallet. A request that moves money needs an idempotency key, so a client can safely repeat it. */
@RestController
class WalletController {
    record Balance(long cents) {}

    private final ActorSystem system;

    WalletController(ActorSystem system) {
        this.system = system;
    }

    @GetMapping("/wallets/{owner}")
    Balance balance(@PathVariable String owner) {
        return new Balance(WalletRef.of(system, owner).getBalance());
    }

    @PostMapping("/wallets/{owner}/deposits")
    Balance deposit(@PathVariable String owner, @RequestParam int cents, @RequestHeader("Idempotency-Key") String id) {
        var wallet = WalletRef.of(system, owner);
        return new Balance(wallet.once(scoped(owner, id)).deposit(new Amount(cents)));
    }

    private static String scoped(String owner, String id) {
        if (id.isBlank()) {
            throw new ResponseStatusException(HttpStatus.BAD_REQUEST, "Idempotency-Key must not be blank");
        }
        return owner + "/" + id;
    }

    @PostMapping("/wallets/{owner}/withdrawals")
    Balance withdraw(@PathVariable String owner, @RequestParam int cents, @RequestHeader("Idempotency-Key") String id) {
        var wallet = WalletRef.of(system, owner);
        return new Balance(wallet.once(scoped(owner, id)).withdraw(new Amount(cents)));
    }
}
