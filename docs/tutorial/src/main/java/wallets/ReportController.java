package wallets;

import dev.casty.ActorSystem;
import dev.casty.query.Page;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

@RestController
class ReportController {
    record Entry(String owner, long cents) {}

    private final ActorSystem system;

    ReportController(ActorSystem system) {
        this.system = system;
    }

    @GetMapping("/wallets")
    Page<Entry> largest(@RequestParam long atLeast, @RequestParam(defaultValue = "") String page) {
        return WalletRef.view(system)
                .centsAtLeast(atLeast)
                .orderByCentsDescending()
                .page(50, page)
                .map(each -> new Entry(each.key(), each.row().cents()));
    }
}
