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
    private static final long BATCH_NANOS = 20_000_000;

    private static final int MAX_BATCH = 1000;

    private final PeerLinks links;
    private final MembershipView view;
    private final Loop loop;
    private final RandomGenerator random;
    private final int fanout;
    /** The updates that have not been forwarded yet. */
    private final Map<String, Registration> pending = new LinkedHashMap<>();

    DirectoryGossip(PeerLinks links, MembershipView view, Loop loop, RandomGenerator random, int fanout) {
        this.links = links;
        this.view = view;
        this.loop = loop;
        this.random = random;
        this.fanout = fanout;
    }

    /** Queues a new registration for gossip. */
    void spread(Registration registration) {
        if (pending.isEmpty()) {
            loop.schedule(BATCH_NANOS, this::flush);
        }
        pending.put(registration.name(), registration);
    }

    private void flush() {
        var taken = new ArrayList<Registration>();
        var left = pending.values().iterator();
        while (taken.size() < MAX_BATCH && left.hasNext()) {
            taken.add(left.next());
            left.remove();
        }
        for (var peer : randomPeers(fanout)) {
            sendTo(links.to(peer), taken);
        }
        if (!pending.isEmpty()) {
            loop.schedule(BATCH_NANOS, this::flush);
        }
    }

    void sendTo(PeerLink link, List<Registration> registrations) {
        for (var each : registrations) {
            link.send(out -> each.write(out.writeByte(ItemKind.REGISTERED)));
        }
    }

    List<Peer> randomPeers(int max) {
        var others = new ArrayList<>(view.others());
        Collections.shuffle(others, Random.from(random));
        return others.subList(0, Math.min(max, others.size()));
    }
}
