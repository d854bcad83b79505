import dev.casty.Behavior;
import dev.casty.ReplyTo;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import java.time.Duration;

@Actor(methods = true)
final class OperationReplies {
    record Ping() {}

    int count;

    @On
    String add(String article) {
        return article;
    }

    @On
    int count(OperationRepliesContext ctx) {
        ctx.reply(count);
        return ++count; // CASTY-0616 "OperationReplies.count returns"
    }

    @On
    void clear(OperationRepliesContext ctx) {
        ctx.reply("cleared"); // CASTY-0615 "or declare that OperationReplies.clear returns String"
    }

    @On
    void later(ReplyTo<String> replyTo) { // CASTY-0604 "OperationReplies.later can return"
        if (count > 0) {
            replyTo.send("text");
        }
    }

    @On
    void now(ReplyTo<String> replyTo) {
        replyTo.send("text");
    }

    @On(Ping.class)
    void ping(ReplyTo<Long> replyTo) {} // CASTY-0604

    /** The first argument is not the message, although it has the class of one. */
    @On
    String forward(Ping ping) {
        return "text";
    }

    void narrow(OperationRepliesRef ref, BuyerRef buyer) {
        ref.as(OperationRepliesOp.Add.class);
        ref.as(OperationRepliesOp.class);
        ref.as(Ping.class);
        ref.as(String.class); // CASTY-0618 "a record of OperationRepliesOp" "@On(String.class)"
        ref.as(Duration.class); // CASTY-0618
        buyer.as(OperationRepliesOp.Add.class); // CASTY-0618 "calls of OperationReplies.add" "@On(OperationRepliesOp.Add.class)"
    }

    static final class Closed implements Behavior {
        @On
        void add(String article, OperationRepliesContext ctx) {
            ctx.reply("closed");
            ctx.reply(1); // CASTY-0615 "Integer is not a reply type of OperationReplies.add"
        }

        @On
        void forward(Ping ping, OperationRepliesContext ctx) {
            ctx.reply("closed");
            ctx.reply(1L); // CASTY-0615
        }

        @On(OperationRepliesOp.Count.class)
        int count(OperationRepliesContext ctx) {
            ctx.reply(1);
            ctx.reply("closed"); // CASTY-0615 "of OperationReplies.count"
            return 0;
        }

        @On(OperationRepliesOp.class)
        void other(OperationRepliesContext ctx) {
            ctx.reply("closed");
            ctx.reply(1L); // CASTY-0615
            ctx.reply(1); // CASTY-0615 "of type String,"
        }

        @On(Ping.class)
        long ping(OperationRepliesContext ctx) {
            ctx.reply(1L);
            ctx.reply("closed"); // CASTY-0615 "of Ping"
            return 0;
        }
    }

    static final class Busy implements Behavior {
        @On(OperationRepliesOp.class)
        void other(OperationRepliesOp operation, OperationRepliesContext ctx) {
            switch (operation) {
                case OperationRepliesOp.Count count -> ctx.reply(0);
                case OperationRepliesOp.Add add -> ctx.reply(0); // CASTY-0615 "of OperationReplies.add"
                default -> ctx.stash();
            }
        }

        @On(Ping.class)
        long ping() {
            return 0;
        }
    }
}
