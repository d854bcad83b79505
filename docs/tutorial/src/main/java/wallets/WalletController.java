package wallets;

import dev.casty.ActorSystem;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

@RestController
@RequestMapping("/wallets/{owner}")
class WalletController {
    record Balance(long cents) {}

    private final ActorSystem system;

    WalletController(ActorSystem system) {
        this.system = system;
    }

    @GetMapping
    Balance balance(@PathVariable String owner) {
        return new Balance(wallet(owner).ask(new Wallet.GetBalance()));
    }

    @PostMapping("/deposits")
    Balance deposit(@PathVariable String owner, @RequestParam int cents) {
        return new Balance(wallet(owner).ask(new Wallet.Deposit(positive(cents))));
    }

    @PostMapping("/transfers/{to}")
    Balance transfer(@PathVariable String owner, @PathVariable String to, @RequestParam int cents) {
        return new Balance(wallet(owner).ask(new Wallet.Transfer(wallet(to), positive(cents))));
    }

    private WalletRef wallet(String owner) {
        return WalletRef.of(system, owner);
    }

    private static int positive(int cents) {
        if (cents <= 0) {
            throw new ResponseStatusException(HttpStatus.BAD_REQUEST, "cents must be positive");
        }
        return cents;
    }
}
