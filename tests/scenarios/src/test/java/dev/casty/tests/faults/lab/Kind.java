package dev.casty.tests.faults.lab;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/** The kinds of fault. */
public enum Kind {
    /** 5% of all packets are dropped. */
    LOSS(true),
    /** One link is cut in one direction. */
    ONE_WAY(true),
    /** One host is partitioned from up to half of the others. */
    PARTIAL(true),
    /** One host receives no packets. */
    DEAF(true),
    /** All packets from one host are dropped. */
    MUTE(true),
    /** The hosts are partitioned into two groups. */
    SPLIT(true),
    /** A process is suspended. */
    PAUSE(false),
    /** A process is killed and restarted. */
    KILL(false);

    static final int LOSS_PERCENT = 5;

    private final boolean networkFault;

    Kind(boolean networkFault) {
        this.networkFault = networkFault;
    }

    /** Whether this kind needs a lab that can drop packets. */
    public boolean isNetworkFault() {
        return networkFault;
    }

    /** Returns a random fault of this kind for at least three hosts. */
    Fault randomFault(SplittableRandom random, int hosts) {
        int one = random.nextInt(hosts);
        int other = (one + 1 + random.nextInt(hosts - 1)) % hosts;
        return switch (this) {
            case LOSS -> new Fault.Loss(LOSS_PERCENT);
            case ONE_WAY -> new Fault.Cut(Set.of(new DirectedLink(one, other)));
            case PARTIAL -> new Fault.Cut(partial(one, other, hosts));
            case DEAF -> new Fault.Cut(links(one, hosts, false, true));
            case MUTE -> new Fault.Cut(links(one, hosts, true, false));
            case SPLIT -> new Fault.Cut(split(random, one, other, hosts));
            case PAUSE -> new Fault.Pause(one);
            case KILL -> new Fault.Kill(one);
        };
    }

    /** Returns the links between one host and half of the others, starting at {@code first}. */
    private static Set<DirectedLink> partial(int one, int first, int hosts) {
        var links = new LinkedHashSet<DirectedLink>();
        for (int i = 0, next = first; i < (hosts - 1) / 2; next = (next + 1) % hosts) {
            if (next != one) {
                links.add(new DirectedLink(one, next));
                links.add(new DirectedLink(next, one));
                i++;
            }
        }
        return links;
    }

    private static Set<DirectedLink> links(int one, int hosts, boolean from, boolean to) {
        var links = new LinkedHashSet<DirectedLink>();
        IntStream.range(0, hosts).filter(each -> each != one).forEach(each -> {
            if (from) {
                links.add(new DirectedLink(one, each));
            }
            if (to) {
                links.add(new DirectedLink(each, one));
            }
        });
        return links;
    }

    /** Puts the two given hosts on opposite sides, and assigns the rest randomly. */
    private static Set<DirectedLink> split(SplittableRandom random, int one, int other, int hosts) {
        var here = new LinkedHashSet<Integer>();
        for (int each = 0; each < hosts; each++) {
            if (each == one || each != other && random.nextBoolean()) {
                here.add(each);
            }
        }
        var links = new LinkedHashSet<DirectedLink>();
        for (int from = 0; from < hosts; from++) {
            for (int to = 0; to < hosts; to++) {
                if (here.contains(from) != here.contains(to)) {
                    links.add(new DirectedLink(from, to));
                }
            }
        }
        return links;
    }
}
