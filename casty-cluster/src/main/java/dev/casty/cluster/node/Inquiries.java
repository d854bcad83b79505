package dev.casty.cluster.node;

import dev.casty.cluster.link.ItemKind;
import dev.casty.cluster.link.PeerLink;
import dev.casty.cluster.link.PeerLinks;
import dev.casty.cluster.membership.Peer;
import dev.casty.cluster.messaging.Limits;
import dev.casty.cluster.view.MembershipView;
import dev.casty.cluster.wire.Primitives;
import dev.casty.inspect.OtherNodes;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Sends inspection requests, such as the dashboard's, to other nodes, and answers theirs. Thread-safe. */
final class Inquiries implements OtherNodes {
    private static final int MAX_QUESTION_BYTES = 16 * 1024;
    private static final long ANSWER_SECONDS = 5;

    private final MembershipView view;
    private final PeerLinks links;
    private final Executor callbacks;
    private final Limits limits;
    private final Predicate<Peer> understood;
    private final AtomicLong lastNumber = new AtomicLong();
    private final Map<Long, CompletableFuture<String>> waiting = new ConcurrentHashMap<>();
    private volatile @Nullable Function<String, String> answers;

    /**
     * Creates the endpoint of one node.
     *
     * @param callbacks runs the request handler and completes responses
     * @param understood whether a peer's Casty version supports inspection requests
     */
    Inquiries(MembershipView view, PeerLinks links, Executor callbacks, Limits limits, Predicate<Peer> understood) {
        this.view = view;
        this.links = links;
        this.callbacks = callbacks;
        this.limits = limits;
        this.understood = understood;
    }

    @Override
    public void answer(Function<String, String> given) {
        answers = given;
    }

    @Override
    public CompletableFuture<String> ask(String node, String question) {
        var peer = view.members().stream()
                .filter(each -> each.address().toString().equals(node))
                .findFirst()
                .orElse(null);
        if (peer == null) {
            return failed(node + " is not currently a member of the cluster");
        }
        if (!understood.test(peer)) {
            return failed(node + " runs an earlier version of Casty, which can't be inspected remotely");
        }
        long number = lastNumber.incrementAndGet();
        var answer = new CompletableFuture<String>();
        waiting.put(number, answer);
        links.to(peer).say(out -> {
            Primitives.writeNumber(out.writeByte(ItemKind.INQUIRE), number);
            Primitives.writeText(out, question);
        });
        return answer.orTimeout(ANSWER_SECONDS, TimeUnit.SECONDS)
                .whenComplete((any, failure) -> waiting.remove(number))
                .exceptionallyCompose(late -> failed(node + " did not answer within " + ANSWER_SECONDS + " s"));
    }

    private static CompletableFuture<String> failed(String why) {
        return CompletableFuture.failedFuture(new IllegalStateException(why));
    }

    /** Handles another node's request, on the event loop. */
    void asked(PeerLink from, ByteBuf item) {
        long number = Primitives.readNumber(item);
        var question = Primitives.readText(item, MAX_QUESTION_BYTES);
        var known = answers;
        if (known != null) {
            callbacks.execute(() -> {
                var answer = known.apply(question);
                if (ByteBufUtil.utf8Bytes(answer) < limits.maxMessageBytes()) {
                    from.say(out -> {
                        Primitives.writeNumber(out.writeByte(ItemKind.INQUIRY_ANSWERED), number);
                        Primitives.writeText(out, answer);
                    });
                }
            });
        }
    }

    /** Handles another node's response, on the event loop. */
    void answered(ByteBuf item) {
        var answer = waiting.remove(Primitives.readNumber(item));
        if (answer != null) {
            var text = Primitives.readText(item, limits.maxMessageBytes());
            callbacks.execute(() -> answer.complete(text));
        }
    }
}
