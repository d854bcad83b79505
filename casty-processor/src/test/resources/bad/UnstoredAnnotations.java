// expect: CASTY-0406 | @StableName("name") String key | @StableName has no effect on key
// expect: CASTY-0406 | @Sensitive Pay pay | @Sensitive has no effect on pay
// expect: CASTY-0406 | @Required int cents | @Required has no effect on cents
// expect: CASTY-0406 | void helper() | @Dropped has no effect on helper
package bad;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Dropped;
import dev.casty.annotation.On;
import dev.casty.annotation.Required;
import dev.casty.annotation.Sensitive;
import dev.casty.annotation.StableName;

@Actor(methods = true)
final class UnstoredAnnotations {
    record Pay(@Sensitive String card, int cents) {
        Pay(String card, @Required int cents) {
            this.card = card;
            this.cents = cents;
        }
    }

    record Compact(@Sensitive @StableName("number") String card) {
        Compact {}
    }

    UnstoredAnnotations(@StableName("name") String key) {}

    @On(Pay.class)
    void pay(@Sensitive Pay pay) {}

    @Dropped("fee")
    void helper() {}
}
