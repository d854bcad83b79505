package r;

import static dev.casty.processor.driver.Wire.copyReply;
import static org.assertj.core.api.Assertions.assertThat;

import dev.casty.ActorSystem;
import org.junit.jupiter.api.Test;

class RepliesDriver {
    @Test
    void overloadedHandlersReplyWithEveryPrimitiveType(ActorSystem system) {
        var answers = system.actor(AnswersRef.spec());

        assertReply(new Answers.Bool(), answers.ask(new Answers.Bool()), true);
        assertReply(new Answers.Byt(), answers.ask(new Answers.Byt()), (byte) 1);
        assertReply(new Answers.Chr(), answers.ask(new Answers.Chr()), (char) 1);
        assertReply(new Answers.Dbl(), answers.ask(new Answers.Dbl()), 1d);
        assertReply(new Answers.Flt(), answers.ask(new Answers.Flt()), 1f);
        assertReply(new Answers.Int(), answers.ask(new Answers.Int()), 1);
        assertReply(new Answers.Lng(), answers.ask(new Answers.Lng()), 1L);
        assertReply(new Answers.Shrt(), answers.ask(new Answers.Shrt()), (short) 1);
        assertReply(new Answers.Arr(), answers.ask(new Answers.Arr()), new int[0]);
        assertReply(new Answers.Fixed(), answers.ask(new Answers.Fixed()), 1d);
    }

    @Test
    void handlersWithoutAResultAreAcknowledged(ActorSystem system) {
        var answers = system.actor(AnswersRef.spec());

        assertThat(answers.askAsync(new Answers.Nothing()).join()).isNull();
        assertThat(answers.askAsync(new Answers.Nought()).join()).isNull();
        assertThat(answers.askAsync(new Answers.Ack()).join()).isNull();
        assertThat(answers.askAsync(new Answers.StageOfNothing()).join()).isNull();
    }

    @Test
    void repliesMayArriveThroughAStageOrAReplyTo(ActorSystem system) {
        var answers = system.actor(AnswersRef.spec());

        assertReply(new Answers.Stage(), answers.ask(new Answers.Stage()), "");
        assertReply(new Answers.Late(), answers.ask(new Answers.Late()), 7);
    }

    @Test
    void aReplyNeedNotBeSerializableWithinOneProcess(ActorSystem system) {
        assertThat(system.actor(AnswersRef.spec()).ask(new Answers.Supply()).get())
                .isEmpty();
    }

    private static void assertReply(Object message, Object reply, Object expected) {
        assertThat(reply).isEqualTo(expected);
        assertThat(copyReply(AnswersDispatch.TYPE, message, reply)).isEqualTo(expected);
    }
}
