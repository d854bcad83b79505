// casty.schema: bad.Cart keeps items: List<bad.Cart$Line>
// casty.schema: bad.Cart needs ()
// casty.schema: bad.Cart takes bad.Cart$Add: bad.Cart$Add
// casty.schema: bad.Cart$Add has sku: String
// casty.schema: bad.Cart$Line has quantity: int
// casty.schema: bad.Cart:defaults version 3
// expect: CASTY-0223 | int coupons | casty.schema does not list coupons of Cart yet | new: bad.Cart keeps coupons: int | compile once with -Acasty.schema.update=true
// expect: CASTY-0223 | long pieces | does not list pieces and unit of Line yet | let the constructor of Line give it a default
// expect: CASTY-0223 | class Purse | casty.schema does not list Purse yet
package bad;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Defaulted;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.util.ArrayList;
import java.util.List;

@Actor
@Durable
final class Cart {
    record Add(String sku) {}

    @Defaulted({"pieces", "unit"})
    record Line(
            int quantity,
            long pieces,
            String unit) {}

    List<Line> items = new ArrayList<>();
    int coupons;

    @On
    void add(Add order) {}
}

@Actor
@Durable
final class Purse {
    record Put(int amount) {}

    int coins;

    @On
    void put(Put order) {}
}

@Actor
final class OfNobodyElse {
    record Wave(int times) {}

    @On
    void wave(Wave order) {}
}
