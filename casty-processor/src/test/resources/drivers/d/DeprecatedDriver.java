package d;

import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeprecatedDriver {
    @Test
    @SuppressWarnings({"deprecation", "removal"})
    void deprecatedAndRawTypesAreMessagesAndReplies(ActorSystem system) {
        var olds = Old_OldsRef.of(system.actor(OldRef.spec(new Old.Faded(), List.of())));

        assertThat(olds.ask(new Old.Gone())).isNull();
        assertThat(olds.ask(new Old.Box<>(1))).isEmpty();
    }
}
