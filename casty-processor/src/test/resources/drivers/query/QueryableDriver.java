package query;

import static dev.casty.processor.driver.Wire.copyState;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.spi.QueryableFields;
import java.util.Set;
import org.junit.jupiter.api.Test;

class QueryableDriver {
    @Test
    void aQueryableActorExposesEverythingExceptSensitiveFields() {
        var sensitive = Set.of("cardNumber", "email");

        assertThat(CartDispatch.TYPE.state().queryable()).isEqualTo(QueryableFields.all(sensitive));
        assertThat(CartDispatch.TYPE.sensitive()).isEqualTo(sensitive);
    }

    @Test
    void aQueryableFieldIsExposedUnderItsStableName() {
        assertThat(OrderDispatch.TYPE.state().queryable()).isEqualTo(QueryableFields.of(Set.of("sent"), Set.of()));
    }

    @Test
    void changeDetectionSeesTheCurrentFieldValues() {
        var state = CartDispatch.TYPE.state();
        var cart = new Cart();
        long unpaid = state.bits(cart, state.numberOf("paid"));

        cart.paid = true;
        cart.email = "ada@example.com";

        assertThat(state.bits(cart, state.numberOf("paid"))).isNotEqualTo(unpaid);
        assertThat(state.value(cart, state.numberOf("email"))).isSameAs(cart.email);
        assertThat(copyState(CartDispatch.TYPE, cart, new Cart()))
                .usingRecursiveComparison()
                .isEqualTo(cart);
    }
}
