package shop;

import static dev.casty.processor.driver.Wire.keys;
import static dev.casty.processor.driver.Wire.transfer;
import static org.assertj.core.api.Assertions.assertThat;

import bank.Declined;
import dev.casty.spi.ExceptionCodec;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class ExceptionsDriver {
    private final Throwable cause = new IOException();

    @Test
    void anExceptionIsRecreatedFromItsOwnAndInheritedFields() {
        var copy = roundTrip(ShopException.OutOfStock.class, new ShopException.OutOfStock("tea", 3));

        assertThat(copy.getArticle()).isEqualTo("tea");
        assertThat(copy.left).isEqualTo(3);
    }

    @Test
    void anExceptionIsWrittenUnderTheNamesOfItsFields() {
        var codec = codecOf(ShopException.OutOfStock.class);

        assertThat(keys(out -> codec.write(out, new ShopException.OutOfStock("tea", 3))))
                .containsExactly("article", "left");
    }

    @Test
    void theConstructorThatTakesACauseIsPreferred() {
        var copy = roundTrip(Declined.class, new Declined("no funds"));

        assertThat(copy).hasMessage("no funds").cause().isSameAs(cause);
    }

    @Test
    void anExceptionMayHaveNoFields() {
        assertThat(roundTrip(Counter.Impolite.class, new Counter.Impolite())).hasMessage(null);
    }

    @Test
    void anExceptionMayHaveACustomCodec() {
        var strike = transfer(out -> out.packInt(5), new Counter.StrikeCodec()::read);

        assertThat(roundTrip(Counter.Strike.class, strike)).hasFieldOrPropertyWithValue("days", 5);
    }

    private <E extends Throwable> E roundTrip(Class<E> type, E exception) {
        var codec = codecOf(type);
        return transfer(out -> codec.write(out, exception), in -> codec.read(in, cause));
    }

    @SuppressWarnings("unchecked")
    private static <E extends Throwable> ExceptionCodec<E> codecOf(Class<E> type) {
        var exceptions = CounterDispatch.TYPE.codecs().exceptions().stream();
        return (ExceptionCodec<E>) exceptions
                .filter(each -> each.type() == type)
                .findFirst()
                .orElseThrow()
                .codec();
    }
}
