package wallets;

import dev.casty.ActorSystem;
import dev.casty.saga.GetResult;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@RestController
class PayoutController {
    record Receipt(String receipt) {}

    private final ActorSystem system;

    PayoutController(ActorSystem system) {
        this.system = system;
    }

    @PostMapping("/wallets/{owner}/payouts/{account}")
    Receipt payOut(
            @PathVariable String owner,
            @PathVariable String account,
            @RequestParam int cents,
            @RequestHeader("Idempotency-Key") String id) {
        var payout = PayoutRef.of(system, owner, id);
        payout.once(id).ask(new Payout.Order(account, new Amount(cents)));
        return new Receipt(payout.ask(new GetResult()));
    }
}
