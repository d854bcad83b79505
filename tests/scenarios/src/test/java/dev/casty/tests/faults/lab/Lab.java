package dev.casty.tests.faults.lab;

import java.util.List;

/** A set of hosts, numbered from 0, and the network between them. */
public interface Lab extends AutoCloseable {
    /**
     * Uses network namespaces if they are available, and loopback addresses otherwise.
     *
     * @param hosts the number of hosts, 1 to 100
     */
    static Lab open(int hosts) {
        try {
            return new NamespaceLab(hosts);
        } catch (IllegalStateException e) {
            return new LoopbackLab(String.valueOf(e.getMessage()));
        }
    }

    /** Returns a lab that uses loopback addresses. */
    static Lab loopback() {
        return new LoopbackLab("so it was asked for");
    }

    /** The address of a host. */
    String host(int number);

    /** Returns the prefix that runs a command on a host. */
    List<String> launcher(int number);

    /** Whether {@link #apply} can drop packets. */
    boolean losesPackets();

    /** Replaces the current network conditions. */
    void apply(Conditions conditions);

    /** Removes the hosts and the network. Idempotent. */
    @Override
    void close();
}
