package wallets;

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

    // region balance
    @GetMapping("/wallets/{owner}")
    Balance balance(@PathVariable String owner) {
        return new Balance(WalletRef.of(system, owner).getBalance());
    }
    // endregion balance

    // region deposit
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
    // endregion deposit

    // region withdraw
    @PostMapping("/wallets/{owner}/withdrawals")
    Balance withdraw(@PathVariable String owner, @RequestParam int cents, @RequestHeader("Idempotency-Key") String id) {
        var wallet = WalletRef.of(system, owner);
        return new Balance(wallet.once(scoped(owner, id)).withdraw(new Amount(cents)));
    }
    // endregion withdraw

    // region transfer
    @PostMapping("/wallets/{owner}/transfers/{to}")
    Balance transfer(
            @PathVariable String owner,
            @PathVariable String to,
            @RequestParam int cents,
            @RequestHeader("Idempotency-Key") String id) {
        if (owner.equals(to)) {
            throw new RefusedException("A wallet can't pay itself");
        }
        var amount = new Amount(cents);
        var payer = WalletRef.of(system, owner);
        var payee = WalletRef.of(system, to);
        return system.transaction(payer, payee).once(scoped(owner, id)).call(tx -> {
            long left = payer.within(tx).withdraw(amount);
            payee.within(tx).deposit(amount);
            return new Balance(left);
        });
    }
    // endregion transfer

    // region pay
    @PostMapping("/wallets/{owner}/payments/{shop}")
    Balance pay(
            @PathVariable String owner,
            @PathVariable String shop,
            @RequestParam int cents,
            @RequestHeader("Idempotency-Key") String id) {
        var wallet = WalletRef.of(system, owner);
        return new Balance(wallet.once(scoped(owner, id)).pay(WalletRef.of(system, shop), new Amount(cents)));
    }
    // endregion pay
}
