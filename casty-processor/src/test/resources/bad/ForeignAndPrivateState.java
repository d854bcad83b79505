// expect: CASTY-0201 | Currency currency | or write a codec | @EncodedBy(CurrencyCodec.class)
// expect: CASTY-0201 | List<Line> lines | otherwise remove private, so that generated code can access Line
// expect: CASTY-0201 | ForeignAndPrivateStateContext context | if it is not state, mark it transient
// expect: CASTY-0201 | Locale save() | @EncodedBy(LocaleCodec.class)
package bad;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.LoadState;
import dev.casty.annotation.On;
import dev.casty.annotation.SaveState;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.Locale;

@Actor
@Durable
final class ForeignAndPrivateState {
    record Add() {}

    private record Line(String sku) {}

    Currency currency = Currency.getInstance("EUR");
    List<Line> lines = new ArrayList<>();
    ForeignAndPrivateStateContext context;

    @On
    void add(Add msg) {
        lines.add(new Line(""));
    }
}

@Actor
@Durable
final class SavesSomethingForeign {
    @SaveState
    Locale save() {
        return Locale.ROOT;
    }

    @LoadState
    void load(Locale saved) {}

    @On
    void add(ForeignAndPrivateState.Add msg) {}
}
