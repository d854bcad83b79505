package dev.casty.cluster.directory;

import dev.casty.cluster.HashRing;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.view.MembershipView;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Transfers directory entries to their new home nodes when members join or fail.
 *
 * <p>Every node that holds an entry sends it to the new homes, and drops it if it is no longer responsible. Names are
 * processed in slices, so that millions of them don't stall the event loop, to which this class is confined.
 */
public final class HomeMoves {
    private static final int SLICE = 500;

    private final Directory directory;
    private final Homes homes;
    private final Briefings briefings;
    private final Announcements announcements;
    private final MembershipView view;
    private final Loop loop;
    private final Consumer<Peer> told;
    /** The ring as of the last completed pass. */
    private HashRing before = new HashRing();
    /** The members that have not received a handoff from this node yet. */
    private final Set<Peer> appeared = new HashSet<>();

    private boolean running;
    private boolean changed;

    HomeMoves(
            Directory directory,
            Homes homes,
            Briefings briefings,
            Announcements announcements,
            MembershipView view,
            Loop loop,
            Consumer<Peer> told) {
        this.directory = directory;
        this.homes = homes;
        this.briefings = briefings;
        this.announcements = announcements;
        this.view = view;
        this.loop = loop;
        this.told = told;
    }

    /** Called when a peer joins or recovers. */
    public void appeared(Peer peer) {
        appeared.add(peer);
        goOn();
    }

    /** Called when a peer is declared dead. */
    public void failed(Peer peer) {
        appeared.remove(peer);
        briefings.failed(peer);
        homes.failed(peer);
        goOn();
    }

    private void goOn() {
        changed = true;
        if (!running) {
            running = true;
            loop.execute(this::begin);
        }
    }

    private void begin() {
        changed = false;
        // A restarted node waits until its old process is declared dead, because that is still the home of its names.
        var news = appeared.stream()
                .filter(each -> each.equals(view.liveAt(each.address())))
                .collect(Collectors.toUnmodifiableSet());
        appeared.removeAll(news);
        next(directory.names().iterator(), news, view.ring());
    }

    private void next(Iterator<String> names, Set<Peer> news, HashRing ring) {
        for (int i = 0; i < SLICE && names.hasNext(); i++) {
            directory.find(names.next()).ifPresent(each -> move(each, news));
        }
        if (names.hasNext()) {
            loop.execute(() -> next(names, news, ring));
        } else {
            end(news, ring);
        }
    }

    private void move(Registration registration, Set<Peer> news) {
        if (registration.encoded().bound()) {
            return;
        }
        var name = registration.name();
        var former = before.preferenceList(name, Homes.COUNT);
        for (var home : homes.of(name)) {
            if (news.contains(home) || !former.contains(MembershipView.idOf(home))) {
                announcements.tell(home, registration);
            }
        }
        if (news.contains(registration.host())) {
            // The host knows whether the actor still exists.
            announcements.tell(registration.host(), registration);
        }
        if (!homes.isForThisNode(registration)) {
            directory.remove(name);
        }
    }

    private void end(Set<Peer> news, HashRing ring) {
        before = ring;
        running = false;
        for (var each : news) {
            if (view.isLive(each)) {
                told.accept(each);
            }
        }
        if (changed) {
            goOn();
        }
    }
}
