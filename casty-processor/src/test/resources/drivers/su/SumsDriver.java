package su;

import static dev.casty.processor.driver.Wire.assertRoundTrips;
import static dev.casty.processor.driver.Wire.copyReply;
import static dev.casty.processor.driver.Wire.copyState;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import su.Clerk.Ask;
import su.Clerk.Leaf;
import su.Clerk.Node;
import su.Clerk.None;
import su.Clerk.Pieces;
import su.Clerk.Point;
import su.Clerk.Rows;
import su.Clerk.Some;
import su.Clerk.Sorted;
import su.Clerk.Sum;
import su.Clerk.Tagged;
import su.Clerk.Weight;

class SumsDriver {
    @Test
    void genericSealedTypesAreRestoredAsState() {
        var clerk = new Clerk();
        clerk.name = new Some<>("ada");
        clerk.point = new Some<>(new Some<>(new Point(1, 2)));
        clerk.names = new Node<>(new Leaf<>("a"), new Sorted<>(3));
        clerk.points = new Node<>(new Leaf<>(new Point(3, 4)), new Leaf<>(new Point(5, 6)));
        clerk.any = new Weight(1.5);
        clerk.pieces = new Sum<>(new Pieces(2), new Pieces(3));
        clerk.few = new Pieces(4);
        clerk.many = new Pieces(5);
        clerk.amounts = List.of(new Pieces(6), new Weight(2.5));
        clerk.rows = new Rows<>(List.of(new Tagged<>(7)));
        clerk.plain = new Tagged<>(8);

        assertThat(copyState(ClerkDispatch.TYPE, clerk, new Clerk()))
                .usingRecursiveComparison()
                .usingOverriddenEquals()
                .isEqualTo(clerk);
    }

    @Test
    void genericSealedTypesRoundTripInMessagesAndReplies() {
        var ask = new Ask(new Some<>("tea"), new Sum<>(new Weight(1), new Weight(2)));

        assertRoundTrips(ClerkDispatch.TYPE, ask);
        assertThat(copyReply(ClerkDispatch.TYPE, ask, new None())).isEqualTo(new None());
    }
}
