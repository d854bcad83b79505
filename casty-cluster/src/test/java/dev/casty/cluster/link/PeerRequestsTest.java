package dev.casty.cluster.link;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.cluster.simulated.LinkedNode;
import dev.casty.cluster.simulated.VirtualScheduler;
import dev.casty.cluster.wire.Primitives;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each request gets one response or failure. */
class PeerRequestsTest {
    private static final long SECOND = 1_000_000_000;

    private final VirtualScheduler scheduler = new VirtualScheduler();
    private final LinkedNode client = LinkedNode.first(scheduler);

    /** The items that any node has received, in hexadecimal. */
    private final List<String> items = new ArrayList<>();

    private LinkedNode server() {
        var server = client.another();
        for (var node : List.of(client, server)) {
            node.onItem((from, item) -> {
                items.add(ByteBufUtil.hexDump(item));
                switch (Primitives.readByte(item)) {
                    case ItemKind.REQUEST -> node.links().requests().onRequest(from, item);
                    case ItemKind.RESPONSE -> node.links().requests().onResponse(from, item);
                    default -> throw new AssertionError(items);
                }
            });
        }
        var introduction = Unpooled.buffer();
        server.links().introductions().own().write(introduction);
        client.links().introductions().onIntroduction(server.self(), introduction);
        return server;
    }

    private CompletableFuture<Integer> ask(LinkedNode server, RequestKind kind) {
        var response =
                client.links().requests().send(server.self(), kind, out -> out.writeByte(7), Primitives::readByte);
        settle();
        return response;
    }

    private void settle() {
        scheduler.runUntil(scheduler.now() + SECOND);
    }

    private static String failureOf(CompletableFuture<?> response) {
        return response.exceptionNow().getMessage();
    }

    @ParameterizedTest
    @CsvSource({
        "INSPECTION, 41010107, 42010108",
        " KEYS, 41010207, 42010108",
        " ADMIN, 41010307, 42010108",
        " OTHER_SCOPE, 41010407, 42010108"
    })
    void requestsAndResponsesKeepTheirBytes(RequestKind kind, String request, String response) {
        var server = server();
        server.links().requests().serve(kind, body -> {
            int next = body.readByte() + 1;
            return completedFuture(out -> out.writeByte(next));
        });

        assertThat(ask(server, kind)).isCompletedWithValue(8);
        assertThat(items).containsExactly(request, response);
    }

    @Test
    void aFailureIsReportedWithItsReason() {
        var server = server();
        server.links()
                .requests()
                .serve(RequestKind.KEYS, body -> failedFuture(new IllegalStateException("the disk is full")));

        assertThat(failureOf(ask(server, RequestKind.KEYS))).isEqualTo("the disk is full");
    }

    @Test
    void aResponseThatIsTooLargeBecomesAFailure() {
        var server = server();
        server.links().requests().serve(RequestKind.KEYS, body -> completedFuture(out -> out.writeZero(1 << 20)));

        assertThat(failureOf(ask(server, RequestKind.KEYS))).contains("exceeds maxMessageBytes");
    }

    @Test
    void anUnknownKindIsRefusedWithoutClosingTheConnection() {
        var server = server();

        client.to(server)
                .send(out -> out.writeByte(ItemKind.REQUEST).writeByte(9).writeByte(200));
        settle();

        assertThat(items).hasSize(2).last().asString().startsWith("420900");
    }

    @Test
    void nothingIsSentToAPeerThatHasNotIntroducedItself() {
        var server = server();
        client.links().introductions().forget(server.self());

        assertThat(failureOf(ask(server, RequestKind.ADMIN))).contains("joining or leaving");
        assertThat(items).isEmpty();
    }

    @Test
    void onlyThePeerThatWasAskedCanRespond() {
        var server = server();
        var answer = new CompletableFuture<Consumer<ByteBuf>>();
        server.links().requests().serve(RequestKind.KEYS, body -> answer);
        var response = ask(server, RequestKind.KEYS);

        server().to(client).send(out -> out.writeBytes(ByteBufUtil.decodeHexDump("42010163")));
        settle();
        answer.complete(out -> out.writeByte(8));
        settle();

        assertThat(response).isCompletedWithValue(8);
    }

    @Test
    void requestsFailWhenTheirPeerIsDeclaredDeadOrThisNodeCloses() {
        var dead = server();
        var alive = server();
        List.of(dead, alive)
                .forEach(each -> each.links().requests().serve(RequestKind.KEYS, body -> new CompletableFuture<>()));
        var first = ask(dead, RequestKind.KEYS);
        var second = ask(alive, RequestKind.KEYS);

        client.links().requests().failed(dead.self());
        assertThat(failureOf(first)).contains("declared dead");
        assertThat(second).isNotDone();

        client.links().close();
        assertThat(failureOf(second)).contains("closed");
        assertThat(failureOf(ask(alive, RequestKind.KEYS))).contains("can't be reached");
    }
}
