package dev.casty.tests.streams;

import static dev.casty.stream.EventPosition.START;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.Emits;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.cluster.ClusterScope;
import dev.casty.cluster.Consistency;
import dev.casty.cluster.Mergeable;
import dev.casty.depth.Depth;
import dev.casty.depth.Seeds;
import dev.casty.stream.EventPosition;
import dev.casty.stream.EventPositionException;
import dev.casty.testkit.ClusterSimulation;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** With consistency ONE, both sides of a partition emit events with the same numbers. */
class MergedEventsTest {
    @Actor
    @Durable
    @Prefix("Guestbook")
    @Emits(String.class)
    static final class Guestbook implements Mergeable<Guestbook> {
        record Sign(String name) {}

        @On
        EventPosition sign(Sign order, GuestbookContext ctx) {
            ctx.emit(order.name());
            return ctx.position();
        }

        @Override
        public void merge(Guestbook base, Guestbook theirs) {}
    }

    @Test
    void theReadersOfBothSidesAreToldToLoadTheMergedState() {
        Seeds.forEach(Depth.of(1, 3, 100), seed -> ClusterSimulation.run(seed, 3, MergedEventsTest::partition));
    }

    private static void partition(ClusterSimulation cluster) {
        var spec = GuestbookRef.spec().scope(ClusterScope.replicas(3).consistency(Consistency.ONE));
        var left = cluster.node(0).actor("book", spec);
        var right = cluster.node(1).actor("book", spec);
        left.ask(new Guestbook.Sign("ada"));
        var readers = List.of(cluster.follow(left.events(START)), cluster.follow(right.events(START)));
        readers.forEach(each -> each.expect("ada"));
        cluster.isolate(0);
        cluster.advance(Duration.ofSeconds(20));

        assertThat(left.ask(new Guestbook.Sign("bo"))).isNotEqualTo(right.ask(new Guestbook.Sign("cy")));
        readers.get(0).expect("bo");
        readers.get(1).expect("cy");
        cluster.heal();

        readers.forEach(each -> each.expectError(EventPositionException.class));
        cluster.advance(Duration.ofSeconds(10));
        var resumed = cluster.follow(right.events(left.ask(new Guestbook.Sign("di"))));
        left.send(new Guestbook.Sign("ed"));
        resumed.expect("ed");
    }
}
