package casty.samples.auction;

import dev.casty.ActorSystem;
import dev.casty.spring.ServerSentEvents;
import dev.casty.stream.EventPosition;
import dev.casty.stream.Logged;
import jakarta.validation.Valid;
import java.util.List;
import java.util.Map;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.*;
import org.springframework.web.context.request.WebRequest;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

@RestController
record AuctionController(ActorSystem system, ServerSentEvents sse) {
    private static final String KEY = "Idempotency-Key";

    @GetMapping("/auctions")
    List<?> search(@RequestParam String q) {
        return AuctionRef.view(system)
                .titleAtLeast(q)
                .titleLessThan(q + '\uffff')
                .orderByTitle()
                .page(50)
                .map(each -> Map.of("id", each.key(), "listing", each.row()))
                .items();
    }

    @PutMapping("/auctions/{id}")
    void open(@PathVariable String id, @Valid @RequestBody Auction.Open open) {
        AuctionRef.of(system, id).ask(open);
    }

    @GetMapping("/auctions/{id}")
    Auction.Snapshot get(@PathVariable String id) {
        return auction(id).ask(new Auction.Get());
    }

    @PostMapping("/auctions/{id}/bids")
    Auction.Accepted bid(@PathVariable String id, @RequestHeader(KEY) String key, @Valid @RequestBody Auction.Bid bid) {
        return auction(id).once(key).ask(bid);
    }

    @GetMapping("/auctions/{id}/bids")
    List<?> history(@PathVariable String id) {
        return auction(id).history().stream()
                .map(Logged::event)
                .filter(Auction.Accepted.class::isInstance)
                .toList();
    }

    @GetMapping("/auctions/{id}/events")
    SseEmitter events(@PathVariable String id, @RequestParam EventPosition after, WebRequest request) {
        return sse.stream(auction(id)::events, after, request);
    }

    @GetMapping("/wallets/{user}")
    Wallet.Balance balance(@PathVariable String user) {
        return WalletRef.of(system, user).ask(new Wallet.Get());
    }

    @PostMapping("/wallets/{user}/top-ups")
    void topUp(@PathVariable String user, @RequestHeader(KEY) String key, @Valid @RequestBody Wallet.TopUp topUp) {
        WalletRef.of(system, user).once(key).ask(topUp);
    }

    private AuctionRef auction(String id) {
        return AuctionRef.find(system, id).orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
    }
}
