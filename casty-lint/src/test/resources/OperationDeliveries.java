import dev.casty.ActorContext;
import dev.casty.Recipient;
import dev.casty.Result;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.EncodedBy;
import dev.casty.annotation.Keyed;
import dev.casty.annotation.On;
import dev.casty.annotation.OnResult;
import dev.casty.annotation.Saga;
import dev.casty.annotation.Start;
import dev.casty.annotation.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

@Actor
@Durable
final class OperationDeliveries {
    record Pay(MerchantRef shop) {}

    @On
    void pay(Pay pay, OperationDeliveriesContext ctx) {
        var shop = pay.shop();
        ctx.deliverTo(shop).credit(1); // CASTY-0606 "Merchant.credit" "ctx.deliverTo(shop).send().credit(...)"
        ctx.deliverToExisting(shop).credit(1); // CASTY-0606 "ctx.deliverToExisting(shop).send().credit(...)"
        ctx.compensate(shop).credit(1); // CASTY-0606 "ctx.compensate(shop).send().credit(...)"
        ctx.deliverTo(shop).balance(); // CASTY-0606 "new MerchantOp.Balance()"
        ctx.deliverTo(shop).ask(Duration.ofSeconds(1)).credit(1); // CASTY-0606 "ctx.deliverTo(shop).send().credit"
        ctx.deliverTo(shop).askAsync().credit(1); // CASTY-0606
        ctx.deliverTo(shop).once("id").credit(1); // CASTY-0606
        var reliable = ctx.deliverTo(shop);
        reliable.credit(1); // CASTY-0606 "reliable.send().credit(...)"
        List.of(1).forEach(reliable::credit); // CASTY-0606

        shop.credit(1);
        reliable.path();
        ctx.deliverTo(shop).send().credit(1);
        ctx.deliverToExisting(shop).send().credit(1);
        ctx.compensate(shop).send().credit(1);
    }
}

@Actor(methods = true)
@Durable
@Keyed("merchant")
final class Merchant {
    Merchant(String id) {}

    @On
    void credit(int cents) {}

    @On
    int balance() {
        return 0;
    }

    @On
    void subscribe(String topic, Recipient<String> listener) {}

    @On
    void print(@EncodedBy(PrinterCodec.class) Recipient<String> printer) {}

    @On
    void add(String article) {}

    @On
    List<String> articles() {
        return List.of();
    }
}

@Saga
@Keyed("refund")
abstract class Refund {
    record Begin(MerchantRef shop, StockRef stock) {}

    MerchantRef shop;
    StockRef stock;

    Refund(String id) {}

    @Start
    void begin(Begin begin) {
        shop = begin.shop();
        stock = begin.stock();
    }

    @Step
    void credit(RefundContext ctx) {
        ctx.deliverTo(shop).credit(1); // CASTY-0606 "ctx.deliverTo(shop).send().credit(...)"
        ctx.deliverTo(shop).send().credit(1);
    }

    /** Only asks to an actor with operations are checked outside actors. */
    private void reserve(RefundContext ctx) {
        ctx.deliverTo(stock).ask(new Stock.Reserve());
    }
}

@Actor(methods = true)
@Durable
final class Customer {
    MerchantRef favorite;
    List<String> orders = new ArrayList<>();

    @On
    void delivers(MerchantRef shop, CustomerContext ctx) {
        ctx.deliverTo(shop).credit(1);
        ctx.deliverToExisting(shop).credit(1);
        ctx.compensate(shop).credit(1);
        var reliable = ctx.deliverTo(shop);
        reliable.credit(1);
        credit(reliable);
        ctx.deliverTo(shop).send(new MerchantOp.Credit(1));
        shop.balance();
    }

    private void credit(MerchantRef.OneWay shop) {
        shop.credit(1);
    }

    @On
    void hasAPlainContext(MerchantRef shop, ActorContext<?> ctx) {
        ctx.deliverTo(shop).credit(1); // CASTY-0606
    }

    @On
    void releases() {
        favorite.send().credit(1);
        favorite.balance(); // CASTY-0610 "call of Merchant.balance" "ctx.call(favorite, new MerchantOp.Balance())"
    }

    @On
    void releasesAMessage() {
        var oneWay = favorite.send();
        oneWay.send(new MerchantOp.Credit(1));
        favorite.once("id").credit(1); // CASTY-0610
    }

    @On
    void asksFirst() {
        var oneWay = favorite.send();
        favorite.balance();
        oneWay.credit(favorite.balance());
        favorite.askAsync().balance();
    }

    @On
    void storesLambdas(MerchantRef shop, CustomerContext ctx) {
        ctx.deliverTo(shop).subscribe("news", System.out::println); // CASTY-0620 "a pending delivery"
        ctx.deliverTo(shop).send(new MerchantOp.Subscribe("news", System.out::println)); // CASTY-0620
        ctx.call(shop, new MerchantOp.Subscribe("news", System.out::println)); // CASTY-0620
        ctx.deliverTo(shop).print(System.out::println);
        ctx.deliverTo(shop).send(new MerchantOp.Print(System.out::println));
        shop.subscribe("news", System.out::println);
        shop.send().subscribe("news", System.out::println);
    }

    @OnResult(Merchant.class)
    void subscribed(MerchantOp.Subscribe call, Result<Void> result) {}

    @On
    CompletionStage<String> changesAField() {
        orders.add("tea"); // CASTY-0614
        return CompletableFuture.completedFuture("done");
    }

    /** An operation named {@code add} doesn't modify the field that holds the ref. */
    @On
    CompletionStage<String> changesAnotherActor() {
        favorite.add("tea");
        return CompletableFuture.completedFuture("done");
    }

    @On
    void captures(CustomerContext ctx) {
        var own = orders;
        var shop = favorite;
        var reply = favorite.articles();
        ctx.pipeToSelf(
                CompletableFuture.completedFuture("tea"),
                (self, article) -> own.add(article), // CASTY-0612
                (self, failure) -> {
                    shop.add("tea");
                    reply.add("tea");
                });
    }
}

@Actor(methods = true)
final class Visitor {
    int total;

    @On
    void pay(MerchantRef shop, VisitorContext ctx) {
        ctx.deliverTo(shop).credit(1); // CASTY-0607
        ctx.hasReminder("pay"); // CASTY-0617
        shop.askAsync().balance().thenAccept(cents -> total += cents); // CASTY-0603
        shop.askAsync().balance().thenAccept(cents -> ctx.self().send().paid(cents));
    }

    @On
    void paid(int cents) {
        total += cents;
    }
}
