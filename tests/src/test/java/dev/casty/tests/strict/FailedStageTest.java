package dev.casty.tests.strict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorFailedException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FailedStageTest {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFailedStageRollsItsHandlerBackWithoutARestart(boolean isRefused) {
        Deployment.everywhere(deployment -> {
            var purse = PurseRef.of(deployment.system(), "ada");
            var order = new Purse.Pay(isRefused);
            var expected = isRefused ? Purse.Declined.class : ActorFailedException.class;

            purse.send(order);
            assertThatThrownBy(() -> purse.ask(order)).isInstanceOf(expected);
            assertThatThrownBy(() -> purse.once("first").ask(order)).isInstanceOf(expected);

            assertThat(purse.ask(new Purse.Look())).isEqualTo(new Purse.State(1, 0));
        });
    }
}
