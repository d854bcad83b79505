package dev.casty.cluster.replicas;

import dev.casty.AskException;
import dev.casty.cluster.UnknownTypeException;
import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.link.PeerLinks;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.replication.MessageCodec;
import dev.casty.cluster.routing.ActorPaths;
import dev.casty.cluster.routing.EncodedSpec;
import dev.casty.cluster.routing.ScopeCheck;
import dev.casty.cluster.transport.Loop;
import dev.casty.cluster.view.MembershipView;
import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBuf;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Prevents a durable actor from starting with empty state when its name has a state in another scope, by asking all
 * nodes first. A node that does not respond is waited for once, and then skipped until it responds. Confined to the
 * event loop.
 */
public final class ScopeInquiry implements ScopeCheck {
    private static final long ANSWER_NANOS = 2_000_000_000;

    private final KeptStates states;
    private final PeerLinks links;
    private final MembershipView view;
    private final Loop loop;
    private final Peer self;
    /** The peers whose Casty version supports the query. */
    private final Set<Peer> able = new HashSet<>();
    /** The peers that have let a query time out. */
    private final Set<Peer> silent = new HashSet<>();

    private final Map<Long, Inquiry> inquiries = new HashMap<>();
    private long lastNumber;

    ScopeInquiry(KeptStates states, PeerLinks links, MembershipView view, Loop loop, Peer self) {
        this.states = states;
        this.links = links;
        this.view = view;
        this.loop = loop;
        this.self = self;
    }

    private record Inquiry(Set<Peer> missing, Consumer<@Nullable Found> then) {}

    /** A state in another scope. */
    private record Found(String path, Peer host) {}

    @Override
    public void check(String path, EncodedSpec wanted, Consumer<@Nullable Supplier<AskException>> done) {
        if (!wanted.bound()) {
            done.accept(null); // the actor is not durable
            return;
        }
        inquire(path, wanted.type(), found -> done.accept(found == null ? null : () -> refusal(path, found)));
    }

    private static UnknownTypeException refusal(String path, Found found) {
        var name = ActorPaths.withoutScope(path);
        return new UnknownTypeException("'" + name + "' has its state in another scope, as " + found.path() + " on "
                + found.host().address() + ", and would start with empty state as " + path
                + ". Spawn it with its previous scope, or migrate it: read the old actor's state, have it call"
                + " ctx.deleteState(), and send the state to the new actor");
    }

    private void inquire(String path, String type, Consumer<@Nullable Found> then) {
        long number = ++lastNumber;
        var asked = new HashSet<>(view.others());
        asked.retainAll(able);
        asked.removeAll(silent);
        for (var each : asked) {
            links.to(each).say(out -> {
                Primitives.writeNumber(out.writeByte(ItemKind.OTHER_SCOPE), number);
                Primitives.writeText(out, path);
                Primitives.writeText(out, type);
            });
        }
        asked.add(self);
        inquiries.put(number, new Inquiry(asked, then));
        var unused = states.findOther(path, type).thenAccept(found -> loop.dispatch(() -> answered(number, self, found)));
        if (asked.size() > 1) {
            loop.schedule(ANSWER_NANOS, () -> giveUp(number));
        }
    }

    /** Stops waiting for other nodes. This node's own journal is always waited for. */
    private void giveUp(long number) {
        var inquiry = inquiries.get(number);
        if (inquiry != null) {
            var late = new HashSet<>(inquiry.missing());
            late.remove(self);
            silent.addAll(late);
            late.forEach(each -> miss(number, inquiry, each));
        }
    }

    private void miss(long number, Inquiry inquiry, Peer peer) {
        if (inquiry.missing().remove(peer) && inquiry.missing().isEmpty() && inquiries.remove(number, inquiry)) {
            inquiry.then().accept(null);
        }
    }

    private void answered(long number, Peer by, @Nullable String found) {
        silent.remove(by);
        var inquiry = inquiries.get(number);
        if (inquiry == null || !inquiry.missing().remove(by)) {
            return;
        }
        if (found != null || inquiry.missing().isEmpty()) {
            inquiries.remove(number);
            inquiry.then().accept(found == null ? null : new Found(found, by));
        }
    }

    /** Registers a peer that supports the query. */
    void understoodBy(Peer peer) {
        able.add(peer);
        silent.remove(peer);
    }

    /** Stops waiting for a peer that was declared dead. */
    void failed(Peer peer) {
        able.remove(peer);
        silent.remove(peer);
        Map.copyOf(inquiries).forEach((number, inquiry) -> miss(number, inquiry, peer));
    }

    /** Answers another node's query. */
    public void asked(PeerLink from, ByteBuf item) {
        long number = Primitives.readNumber(item);
        var path = Primitives.readText(item, MessageCodec.MAX_KEY_BYTES);
        var type = Primitives.readText(item, EncodedSpec.MAX_TYPE_BYTES);
        var unused = states.findOther(path, type)
                .thenAccept(found -> from.say(out -> {
                    Primitives.writeNumber(out.writeByte(ItemKind.IN_OTHER_SCOPE), number);
                    Primitives.writeText(out, found == null ? "" : found);
                }));
    }

    /** Handles another node's response. */
    public void answered(PeerLink from, ByteBuf item) {
        long number = Primitives.readNumber(item);
        var found = Primitives.readText(item, MessageCodec.MAX_KEY_BYTES);
        answered(number, from.peer(), found.isEmpty() ? null : found);
    }
}
