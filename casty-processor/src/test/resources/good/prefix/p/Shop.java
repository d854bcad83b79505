package p;

import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.annotation.Union;

public final class Shop {
    /** Its generated classes use a custom prefix. */
    @Actor
    @Prefix("ShopCart")
    public static final class Cart {
        public record Add(String sku) {}

        public record Tell(ShopCartRef other) {}

        @On
        public void add(Add order, ShopCartContext ctx) {}

        @On
        public void tell(Tell order) {}
    }

    @Actor
    public static final class Log {
        public record Line(String text) {}

        @On
        public void line(Line line) {}
    }

    @Union({Cart.class, Log.class})
    @Prefix("Everybody")
    public interface All {}
}
