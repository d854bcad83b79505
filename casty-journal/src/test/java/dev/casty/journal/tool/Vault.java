package dev.casty.journal.tool;

import dev.casty.Behavior;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.Retry;
import dev.casty.journal.tool.DeepValues.Box;
import dev.casty.journal.tool.DeepValues.End;
import dev.casty.journal.tool.DeepValues.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Keeps a value in any of the places where a durable actor can store one. */
@Actor
@Durable
final class Vault {
    static final Duration REMINDER_DELAY = Duration.ofMinutes(10);

    /** Enough elements for a collection to be written as edits. */
    private static final int PADDING = 100;

    enum Place {
        FIELD,
        LOGGED_EDIT,
        COMPARED_EDIT,
        BEHAVIOR,
        CUSTOM_FIELD,
        CUSTOM_BEHAVIOR,
        DELIVERY,
        STASH,
        REMINDER,
        REPLY
    }

    record Keep(Place place, Node node, Box box, VaultRef peer) {}

    record Show(Place place) {}

    record Receive(Node node) {}

    record Postpone(Node node) {}

    record Open() {}

    record Recall() {}

    Node node;
    Box box;
    List<Node> logged = new ArrayList<>(Collections.nCopies(PADDING, new End()));
    final Map<Integer, Node> compared = new HashMap<>();
    boolean isOpen;
    String received = "";

    private transient Node reply;

    Vault() {
        IntStream.range(0, PADDING).forEach(key -> compared.put(key, new End()));
    }

    @On
    void keep(Keep order, VaultContext ctx) {
        switch (order.place()) {
            case FIELD -> node = order.node();
            case LOGGED_EDIT -> logged.set(0, order.node());
            case COMPARED_EDIT -> compared.put(0, order.node());
            case BEHAVIOR -> ctx.become(new Holding(order.node(), null));
            case CUSTOM_FIELD -> box = order.box();
            case CUSTOM_BEHAVIOR -> ctx.become(new Holding(null, order.box()));
            case DELIVERY -> ctx.deliverTo(order.peer()).send(new Receive(order.node()));
            case STASH -> ctx.deliverTo(order.peer()).send(new Postpone(order.node()));
            case REMINDER -> {
                isOpen = true;
                ctx.remind("later", REMINDER_DELAY, new Receive(order.node()));
            }
            case REPLY -> reply = order.node();
        }
    }

    @On
    @Retry(timeLimit = "24h")
    void receive(Receive message) {
        if (!isOpen) {
            throw new IllegalStateException("the vault is closed");
        }
        received = message.node().toString();
    }

    @On
    void postpone(Postpone message, VaultContext ctx) {
        if (isOpen) {
            received = message.node().toString();
        } else {
            ctx.stash();
        }
    }

    @On
    void open(Open order, VaultContext ctx) {
        isOpen = true;
        ctx.unstashAll();
    }

    @On
    Node recall(Recall query) {
        return reply;
    }

    @On
    String show(Show query) {
        return String.valueOf(
                switch (query.place()) {
                    case FIELD -> node;
                    case LOGGED_EDIT -> logged.getFirst();
                    case COMPARED_EDIT -> compared.get(0);
                    case CUSTOM_FIELD -> box;
                    default -> received;
                });
    }

    final class Holding implements Behavior {
        Node heldNode;
        Box heldBox;

        Holding(Node heldNode, Box heldBox) {
            this.heldNode = heldNode;
            this.heldBox = heldBox;
        }

        @On
        void keep(Keep order) {
            heldNode = heldNode == null ? null : order.node();
            heldBox = heldBox == null ? null : order.box();
        }

        @On
        String show(Show query) {
            return String.valueOf(heldNode == null ? heldBox : heldNode);
        }
    }
}
