package dev.casty.benchmarks.testing.pekko;

import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.remote.RemoteActorRefProvider;

/**
 * Partitions Pekko nodes within one JVM, using the mechanism of Pekko's own multi-JVM tests. It has no public Java API,
 * so it is called by reflection.
 */
final class Network {
    private static final String ADAPTER = "org.apache.pekko.remote.transport.ThrottlerTransportAdapter$";

    private Network() {}

    static void cut(ActorSystem<?> one, ActorSystem<?> other) throws ReflectiveOperationException {
        blackhole(one, Cluster.get(other).selfMember().address());
        blackhole(other, Cluster.get(one).selfMember().address());
    }

    private static void blackhole(ActorSystem<?> system, Address other) throws ReflectiveOperationException {
        var provider = (RemoteActorRefProvider) ((ExtendedActorSystem) Adapter.toClassic(system)).provider();
        var command = Class.forName(ADAPTER + "SetThrottle")
                .getConstructors()[0]
                .newInstance(other, scalaObject("Direction$Both$"), scalaObject("Blackhole$"));
        provider.transport().managementCommand(command);
    }

    private static Object scalaObject(String name) throws ReflectiveOperationException {
        return Class.forName(ADAPTER + name).getField("MODULE$").get(null);
    }
}
