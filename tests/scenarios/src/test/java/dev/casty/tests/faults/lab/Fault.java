package dev.casty.tests.faults.lab;

import java.util.Set;

/** A temporary fault of a process or the network. */
public sealed interface Fault {
    /** Injects the fault. */
    void begin(Site site);

    /** Ends the fault. */
    void end(Site site);

    /**
     * Drops random packets.
     *
     * @param percent the percentage to drop
     */
    record Loss(int percent) implements Fault {
        @Override
        public void begin(Site site) {
            site.change(site.conditions().withLoss(percent));
        }

        @Override
        public void end(Site site) {
            site.change(site.conditions().withLoss(0));
        }
    }

    /**
     * Partitions the network.
     *
     * @param links the directed links that drop all packets
     */
    record Cut(Set<DirectedLink> links) implements Fault {
        @Override
        public void begin(Site site) {
            site.change(site.conditions().cut(links));
        }

        @Override
        public void end(Site site) {
            site.change(site.conditions().heal(links));
        }

        /** Whether some link is cut in one direction only. */
        public boolean isOneWay() {
            return !links.stream().allMatch(each -> links.contains(new DirectedLink(each.to(), each.from())));
        }

        /** Whether two hosts can communicate, for which TCP needs both directions. */
        public boolean joins(int one, int other) {
            return !links.contains(new DirectedLink(one, other)) && !links.contains(new DirectedLink(other, one));
        }
    }

    /**
     * Suspends a process (SIGSTOP) and later resumes it (SIGCONT).
     *
     * @param node the number of its host
     */
    record Pause(int node) implements Fault {
        @Override
        public void begin(Site site) {
            site.pause(node);
        }

        @Override
        public void end(Site site) {
            site.resume(node);
        }
    }

    /**
     * Kills a process (SIGKILL) and later starts a replacement at the same address.
     *
     * @param node the number of its host
     */
    record Kill(int node) implements Fault {
        @Override
        public void begin(Site site) {
            site.kill(node);
        }

        @Override
        public void end(Site site) {
            site.start(node);
        }
    }
}
