package du;

import static dev.casty.processor.driver.FakeRuntime.call;
import static dev.casty.processor.driver.Wire.copyState;
import static dev.casty.processor.driver.Wire.transfer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.MessageHasNoCodecException;
import dev.casty.processor.driver.FakeRuntime;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Currency;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DurableDriver {
    @Test
    void fieldsOfEveryKindAreRestored(ActorSystem system) {
        var branch = system.actor(ShopRef.spec().durable(false));
        var shop = new Shop();
        shop.prices.put("tea", new Shop.Price(Currency.getInstance("EUR"), 250));
        shop.offers.addAll(List.of(new Shop.Discount(10), new Shop.Gift("cup")));
        shop.past = List.of(new Shop.Discount(5));
        shop.moods.add(Shop.Mood.DULL);
        shop.visitors.add("ada");
        shop.mutable.add(new int[] {1, 2});
        shop.names.put(Locale.FRANCE, "thé");
        shop.points.add(new Codes.Point(3));
        shop.branches.put("north", branch);
        shop.rivals.add(branch);
        shop.suppliers.add(branch.as(Shop.Add.class));
        shop.owner = Optional.of(branch);
        shop.mood = Shop.Mood.DULL;
        shop.lately = EnumSet.of(Shop.Mood.FINE);
        shop.never.add(Shop.Mood.DULL);
        shop.zone = ZoneOffset.ofHours(2);
        shop.count = 4;

        assertThat(copyState(ShopDispatch.TYPE, shop, new Shop()))
                .usingRecursiveComparison()
                .withEqualsForType(Object::equals, ShopRef.class)
                .isEqualTo(shop);
    }

    @Test
    void aBehaviorIsRestoredWithItsFieldsAndHandlers() {
        var state = ShopDispatch.TYPE.state();

        var restored = transfer(
                out -> state.writeBehavior(new Shop.Closed("holiday"), out), in -> state.readBehavior(new Shop(), in));

        assertThat(((Shop.Closed) restored.behavior()).reason).isEqualTo("holiday");
        assertThat(restored.handlers().name()).isEqualTo("Shop.Closed");
    }

    @Test
    void anActorMaySaveAndLoadItsOwnState() throws IOException {
        var own = new Own();
        own.go(new Own.Go());

        assertThat(copyState(OwnDispatch.TYPE, own, new Own()).save().lines()).containsExactly("x");
    }

    @Test
    void onlySerializableMessagesCanBeReminders() {
        var runtime = new FakeRuntime();
        var context = ShopDispatch.TYPE.context(runtime.cell());
        var delay = Duration.ofHours(1);

        context.remind("clear", delay, new Shop.Clear());

        assertThatThrownBy(() -> context.remind("print", delay, new Shop.Print(OutputStream.nullOutputStream())))
                .isInstanceOf(MessageHasNoCodecException.class)
                .hasMessageContainingAll("OutputStream has no encoding", "Print.");
        assertThat(runtime.calls()).containsExactly(call("remind", "clear", delay, Duration.ZERO, new Shop.Clear()));
    }
}
