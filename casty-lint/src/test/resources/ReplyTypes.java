import dev.casty.ActorContext;
import dev.casty.Behavior;
import dev.casty.ReplyTo;
import dev.casty.Request;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;

@Actor
final class ReplyTypes {
    sealed interface Query {}

    record Count() implements Query, Request<Integer> {}

    record Total() implements Query, Request<Long> {}

    record Items(int limit) implements Query, Request<List<String>> {}

    record Image() implements Query, Request<byte[]> {}

    record Clear() implements Query {}

    Runnable later;

    @On
    void fallback(Query query, ReplyTypesContext ctx) {
        ctx.reply(1);
        ctx.reply(1L);
        ctx.reply(null);
        ctx.reply(new ArrayList<>());
        ctx.reply(new byte[0]);
        ctx.reply("text"); // CASTY-0615
        ctx.reply(1.0); // CASTY-0615
        ctx.reply((short) 1); // CASTY-0615

        // A supertype may hold a matching value.
        ctx.reply((Object) "text");
        ctx.reply((Number) 1.0);
        ctx.reply((Serializable) "text");
        ctx.reply(anything());
        ctx.reply(query instanceof Count ? 1 : List.of());

        switch (query) {
            case Count count -> ctx.reply(1L); // CASTY-0615
            case Total total when later == null -> ctx.reply(1); // CASTY-0615
            case Total total -> ctx.reply((long) 1);
            case Items(int limit) -> ctx.reply(limit); // CASTY-0615
            case Image image -> ctx.reply(new byte[0]);
            case Clear clear -> ctx.reply(0); // CASTY-0615
        }
        switch (query) {
            case Count():
                later = null;
            default:
                ctx.reply(1L);
        }
        if (query instanceof Count) {
            ctx.reply(1L); // CASTY-0615
        } else {
            ctx.reply(1L);
        }
        if (query instanceof Total total) {
            ctx.reply(1); // CASTY-0615
        }
        if (anything() instanceof Total) {
            ctx.reply(1);
        }

        later = () -> ctx.reply("while another message is handled");
        try {
            ctx.reply("text");
        } catch (IllegalArgumentException expected) {
            ctx.reply("text"); // CASTY-0615
        }
    }

    record Ping() {}

    @On
    void ping(Ping ping, ActorContext<?> ctx) {
        ctx.reply("pong"); // CASTY-0615
        ctx.reply((Void) null);
        ctx.reply(anything());
    }

    record Size() {}

    @On
    void size(Size size, ReplyTo<Integer> replyTo, ReplyTypesContext ctx) {
        ctx.reply("text"); // CASTY-0615
    }

    record Quiet() {}

    @On
    @SuppressWarnings("CASTY-0615")
    void suppressed(Quiet quiet, ReplyTypesContext ctx) {
        ctx.reply("text");
    }

    private static <T> T anything() {
        return null;
    }
}

/** The reply types come from an inherited handler and from another behavior. */
@Actor
final class InferredReplies extends NamedBase {
    @On
    void age(Question.Age age, ReplyTo<Integer> replyTo) {
        replyTo.send(1);
    }

    final class Busy implements Behavior {
        @On
        void other(Question question, InferredRepliesContext ctx) {
            ctx.reply("name");
            ctx.reply(1);
            ctx.reply(true); // CASTY-0615
        }
    }

    final class Reassigning implements Behavior {
        @On
        void other(Question question, InferredRepliesContext ctx) {
            question = new Question.Name();
            if (question instanceof Question.Name) {
                ctx.reply(1);
            }
        }
    }

    final class Delegating implements Behavior {
        @On
        void other(Question question, InferredRepliesContext ctx) {
            age(new Question.Age(), ctx);
        }

        @On
        int age(Question.Age age, InferredRepliesContext ctx) {
            ctx.reply("the reply to a Name");
            return 0;
        }
    }
}

sealed interface Question {
    record Name() implements Question {}

    record Age() implements Question {}
}

abstract class NamedBase {
    @On
    String name(Question.Name name) {
        return "name";
    }
}

/** The subclass gives one of the messages a reply type. */
@Actor
class Extensible {
    @On
    void other(Question question, ActorContext<?> ctx) {
        if (this instanceof Extended) {
            ctx.reply("name");
        }
    }
}

@Actor
final class Extended extends Extensible {
    @On
    String name(Question.Name name) {
        return "name";
    }
}
