package casty.samples.service;

import casty.samples.service.Cart.Item;
import dev.casty.ActorSystem;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/** The REST API for articles and carts. Any instance can serve any customer. */
@RestController
class CartController {
    private static final List<Item> ARTICLES = List.of(
            new Item("cup", 450), new Item("teapot", 1900), new Item("kettle", 2500), new Item("samovar", 9900));

    private final ActorSystem system;

    CartController(ActorSystem system) {
        this.system = system;
    }

    @GetMapping("/articles")
    List<Item> articles() {
        return ARTICLES;
    }

    @GetMapping("/carts/{customer}")
    List<Item> items(@PathVariable("customer") String customer) {
        return cart(customer).ask(new Cart.GetItems());
    }

    @PostMapping("/carts/{customer}/items/{article}")
    List<Item> add(@PathVariable("customer") String customer, @PathVariable("article") String article) {
        Item item = ARTICLES.stream()
                .filter(each -> each.article().equals(article))
                .findFirst()
                .orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND));
        return cart(customer).ask(new Cart.Add(item));
    }

    @DeleteMapping("/carts/{customer}/items/{article}")
    List<Item> remove(@PathVariable("customer") String customer, @PathVariable("article") String article) {
        return cart(customer).ask(new Cart.Remove(article));
    }

    @PostMapping("/carts/{customer}/payment")
    String pay(@PathVariable("customer") String customer, @RequestHeader("Idempotency-Key") Optional<String> key) {
        return cart(customer).once(key.orElse(UUID.randomUUID().toString())).ask(new Cart.Pay());
    }

    private CartRef cart(String customer) {
        return CartRef.of(system, customer);
    }
}
