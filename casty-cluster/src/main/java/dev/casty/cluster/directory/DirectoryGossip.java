package dev.casty.cluster.directory;

import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.link.PeerLinks;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.view.MembershipView;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.random.RandomGenerator;

/** Spreads the registrations that every node must know, by forwarding them to random members. Event loop only. */
public final class DirectoryGossip {
    /** How long updates are collected into one batch. */
    private static final long GATHER_NANOS = 20_000_000;

    private static final int MOST_NEWS = 1000;

    private final PeerLinks links;
    private final MembershipView view;
    private final Loop loop;
    private final RandomGenerator random;
    private final int fanout;
    /** The updates that have not been forwarded yet. */
    private final Map<String, Registration> news = new LinkedHashMap<>();

    private boolean gathering;

    DirectoryGossip(PeerLinks links, MembershipView view, Loop loop, RandomGenerator random, int fanout) {
        this.links = links;
        this.view = view;
        this.loop = loop;
        this.random = random;
        this.fanout = fanout;
    }

    /** Queues a new registration for gossip. */
    void pass(Registration registration) {
        news.put(registration.name(), registration);
        if (!gathering) {
            gathering = true;
            loop.schedule(GATHER_NANOS, this::tell);
        }
    }

    private void tell() {
        gathering = false;
        var taken = new ArrayList<Registration>();
        var left = news.values().iterator();
        while (taken.size() < MOST_NEWS && left.hasNext()) {
            taken.add(left.next());
            left.remove();
        }
        for (var peer : some(fanout)) {
            tell(links.to(peer), taken);
        }
        if (!news.isEmpty()) {
            gathering = true;
            loop.schedule(GATHER_NANOS, this::tell);
        }
    }

    void tell(PeerLink link, List<Registration> registrations) {
        for (var each : registrations) {
            link.say(out -> each.write(out.writeByte(ItemKind.REGISTERED)));
        }
    }

    List<Peer> some(int most) {
        var others = new ArrayList<>(view.others());
        Collections.shuffle(others, Random.from(random));
        return others.subList(0, Math.min(most, others.size()));
    }
}
