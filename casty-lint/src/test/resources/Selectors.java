import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.transaction.Transaction;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

final class Selectors {
    void unused(MerchantRef shop, List<MerchantRef> shops, Duration timeout, Transaction transaction) {
        shop.send(); // CASTY-0621 "send() sends nothing" "such as send().credit(...)"
        shop.ask(timeout); // CASTY-0621 "such as ask(...).credit(...)"
        shop.askAsync(); // CASTY-0621
        shop.askAsync(timeout); // CASTY-0621
        shop.once("id"); // CASTY-0621
        shop.once("id").askAsync(); // CASTY-0621
        shop.within(transaction); // CASTY-0621
        shops.getFirst().send(); // CASTY-0621
        shops.forEach(each -> each.send()); // CASTY-0621
        shops.forEach(MerchantRef::send); // CASTY-0621
        var future = shop.askAsync(); // CASTY-0621
    }

    MerchantRef.Timed used(MerchantRef shop, List<MerchantRef> shops, Duration timeout) {
        shop.send().credit(1);
        shop.askAsync().balance();
        shop.send(new MerchantOp.Balance());
        shops.stream().map(MerchantRef::send).forEach(each -> each.credit(1));
        Supplier<MerchantRef.Async> later = () -> shop.askAsync();
        var oneWay = shop.send();
        oneWay.credit(1);
        return shop.ask(timeout);
    }

    void inTests(MerchantRef shop) {
        verify(shop).send();
        assertThrows(() -> shop.once(""));
    }

    /** An actor without operations gets no new warning. */
    void withoutOperations(DeliveriesRef ref) {
        ref.once("id");
    }

    private static <T> T verify(T mock) {
        return mock;
    }

    private static void assertThrows(Runnable code) {}
}

/** Its ref's inner classes and its records get underscores, so that they don't hide its arguments' classes. */
@Actor(methods = true)
final class Underscores {
    @On
    void async(Async async, OneWay oneWay, UnderscoresContext ctx) {
        ctx.self().send().async(async, oneWay);
        ctx.self().askAsync().async(async, oneWay);
        ctx.self().async(async, oneWay); // CASTY-0601 "Underscores.async"
    }

    /** Overloads a method that every ref has. */
    @On
    void path(int depth, UnderscoresContext ctx) {
        ctx.self().path();
        ctx.self().path(depth); // CASTY-0601
    }
}

record Async() {}

record OneWay() {}
