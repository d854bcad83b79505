package dev.casty.cluster.simulated;

import dev.casty.runtime.actor.host.HostedSystem;
import java.lang.reflect.Proxy;

/** Creates a stub of a node's actor system that provides only its threading operations. */
public final class SimulatedThreads {
    private SimulatedThreads() {}

    /** Returns a stub that runs the action whenever a thread would park. */
    public static HostedSystem thatWaitFor(Runnable action) {
        return (HostedSystem) Proxy.newProxyInstance(
                HostedSystem.class.getClassLoader(),
                new Class<?>[] {HostedSystem.class},
                (proxy, method, arguments) -> {
                    switch (method.getName()) {
                        case "park" -> action.run();
                        case "deliverBatch" -> ((Runnable) arguments[0]).run();
                        case "unpark" -> {}
                        default -> throw new UnsupportedOperationException(method.getName());
                    }
                    return null;
                });
    }
}
