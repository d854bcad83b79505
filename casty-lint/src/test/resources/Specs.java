import static dev.casty.cluster.ClusterScope.replicas;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorSpec;
import dev.casty.ActorSystem;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.Prefix;
import dev.casty.cluster.ClusterScope;

final class Specs {
    private static final int REPLICAS = 3;

    @Actor
    @Prefix("Renamed")
    static final class Prefixed {
        @On
        void go(StorageCalls.Go go) {}
    }

    void persistence(boolean isDurable, ActorSpec<?> any) {
        LeaderRef.spec().durable(true); // CASTY-0619
        LeaderRef.spec().stashCapacity(1).durable(true).stashCapacity(2); // CASTY-0619
        RenamedRef.spec().durable(true); // CASTY-0619
        OptionallyDurableRef.spec().durable(true); // CASTY-0619
        LeaderRef.spec().durable(false);
        LeaderRef.spec().durable(isDurable);
        LeaderRef.spec().durable();
        DurableSubclassRef.spec().durable(true);
        StorageCalls_NestedSagaRef.spec("id").durable(true);
        any.durable(true);
        spec().durable(true);
    }

    void scopes(ActorSystem system, int count) {
        var notSpawnedHere = LeaderRef.spec().scope(replicas(3));
        system.actor("a", LeaderRef.spec().scope(ClusterScope.replicas(3))); // CASTY-0619
        system.actor("a", LeaderRef.spec().scope(replicas(REPLICAS).consistency("ONE"))); // CASTY-0619
        system.actor("a", LeaderRef.spec().scope(replicas(1)));
        system.actor("a", LeaderRef.spec().scope(replicas(count)));
        system.actor("a", LeaderRef.spec().scope(ClusterScope.singleton()));
        system.actor("a", LeaderRef.spec().scope(replicas(3)).scope(ClusterScope.singleton()));
        system.actor("a", DurableSubclassRef.spec().scope(replicas(3)));
    }

    void expectedFailure() {
        assertThatThrownBy(() -> LeaderRef.spec().durable(true));
    }

    @SuppressWarnings("CASTY-0619")
    void suppressed() {
        LeaderRef.spec().durable(true);
    }

    private static ActorSpec<?> spec() {
        return DurableSubclassRef.spec();
    }
}
