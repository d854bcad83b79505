package shop;

import bank.Declined;
import dev.casty.Behavior;
import dev.casty.ReplyTo;
import dev.casty.annotation.Actor;
import dev.casty.annotation.EncodedBy;
import dev.casty.annotation.On;
import dev.casty.annotation.StableName;
import dev.casty.codec.Codec;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;

/** Fails in every way. */
@Actor
@EncodedBy(Counter.StrikeCodec.class)
final class Counter {
    record Buy(String article) {}

    record Pay(int amount) {}

    /** Has no fields. */
    @StableName("shop.Rude")
    static final class Impolite extends IllegalStateException {
        private static final long serialVersionUID = 1;
    }

    /** Uses a custom codec. */
    static final class Strike extends RuntimeException {
        private static final long serialVersionUID = 1;
        private int days;
    }

    static final class StrikeCodec implements Codec<Strike> {
        @Override
        public void write(Packer out, Strike value) {
            out.packInt(value.days);
        }

        @Override
        public Strike read(Unpacker in) {
            var strike = new Strike();
            strike.days = in.unpackInt();
            return strike;
        }
    }

    @On
    int buy(Buy order) throws ShopException {
        throw new ShopException.OutOfStock(order.article(), 0);
    }

    @On
    void pay(Pay order, ReplyTo<Integer> payer) {
        payer.fail(new Declined("no " + order.amount() /* nor new Unheard() */));
    }

    /** After hours. */
    static final class Night implements Behavior {
        @On
        int buy(Buy order) {
            // throw new NoSuchThing();
            throw new Impolite();
        }

        @On
        void pay(Pay order, ReplyTo<Integer> payer) {
            payer.fail(new IllegalArgumentException("throw new Nothing()"));
        }
    }
}
