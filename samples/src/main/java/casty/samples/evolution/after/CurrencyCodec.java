package casty.samples.evolution.after;

import dev.casty.codec.Codec;
import dev.casty.codec.Packer;
import dev.casty.codec.Unpacker;
import java.util.Currency;

// region codec
/** A custom codec for a JDK type that Casty has no built-in codec for. */
final class CurrencyCodec implements Codec<Currency> {
    @Override
    public void write(Packer out, Currency value) {
        out.packString(value.getCurrencyCode());
    }

    @Override
    public Currency read(Unpacker in) {
        return Currency.getInstance(in.unpackString());
    }
}
// endregion codec
