package casty.samples.methods;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;

// region cart
@Actor(methods = true)
final class Cart {
    private final Map<String, BigDecimal> amounts = new HashMap<>();

    @On
    void add(String article, BigDecimal price) {
        amounts.merge(article, price, BigDecimal::add);
    }

    @On
    BigDecimal total() {
        return amounts.values().stream().reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    @On(SoldOut.class)
    void remove(SoldOut notice) {
        amounts.remove(notice.article());
    }
}
// endregion cart
