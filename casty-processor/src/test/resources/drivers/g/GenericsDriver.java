package g;

import static dev.casty.processor.driver.Wire.assertRoundTrips;
import static dev.casty.processor.driver.Wire.copyReply;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSystem;
import dev.casty.codec.CodecException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GenericsDriver {
    @Test
    void genericRecordsAreMessagesAndReplies(ActorSystem system) {
        var store = system.actor(StoreRef.spec());

        assertThat(store.ask(new Box<>("tea"))).isEqualTo("tea");
        assertThat(store.ask(new Tree.Leaf<>(1))).isZero();
        assertThat(store.ask(new Store.Find())).isEqualTo(List.of(1));
    }

    @Test
    void eachInstantiationOfAGenericRecordHasItsOwnCodec() {
        var message = new Store.Pair<>("a", Map.of("b", 1));
        var reply = new Store.Pair<>("a", new Store.Pair<>("b", 1));
        List<?>[][] grid = {{List.of("a")}, {}};

        assertRoundTrips(StoreDispatch.TYPE, new Box<>("tea"), message);
        assertThat(copyReply(StoreDispatch.TYPE, message, reply)).isEqualTo(reply);
        assertThat(copyReply(StoreDispatch.TYPE, new Store.Grid(), grid)).isEqualTo(grid);
    }

    @Test
    void aMessageThatIsNotSerializableReportsTheOffendingComponent() {
        assertThatThrownBy(() -> assertRoundTrips(StoreDispatch.TYPE, new Tree.Leaf<>(1)))
                .isInstanceOf(CodecException.class)
                .hasMessageContaining("Tree.Leaf.value -> Object");
    }
}
