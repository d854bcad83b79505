import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.casty.ActorRef;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import java.util.List;

final class Narrowings {
    sealed interface Verdict {}

    record Accepted() implements Verdict {}

    record Rejected() implements Verdict {}

    sealed interface Signal {}

    record Up() implements Signal {}

    record Down() implements Signal {}

    record Box<T>(T value) {}

    static class Open {}

    static final class Special extends Open {}

    void literals(JudgeRef judge) {
        judge.as(Accepted.class);
        judge.as(Verdict.class);
        judge.as(Up.class);
        judge.as(Box.class);
        judge.as(Special.class);
        judge.as(Question.Name.class);
        judge.as(String.class); // CASTY-0618
        judge.as(Object.class); // CASTY-0618
        judge.as(Down.class); // CASTY-0618
        judge.as(Signal.class); // CASTY-0618
        List.of(judge).forEach(each -> each.as(String.class)); // CASTY-0618
    }

    <R extends ActorRef> void unknownTypes(JudgeRef judge, ActorRef any, R generic, Class<String> type) {
        any.as(String.class);
        generic.as(String.class);
        judge.as(type);
    }

    void expectedFailures(JudgeRef judge) {
        assertThatThrownBy(() -> judge.as(String.class));
        Runnable assertedLater = () -> judge.as(String.class);
        try {
            judge.as(String.class);
        } catch (IllegalStateException | IllegalArgumentException expected) {
            // The exception is the purpose of the call.
        }
        try {
            judge.as(String.class); // CASTY-0618
        } catch (IllegalStateException unrelated) {
            // Not thrown by as.
        }
    }

    @interface Test {
        Class<?> expected();
    }

    @Test(expected = IllegalArgumentException.class)
    void oldStyleTest(JudgeRef judge) {
        judge.as(String.class);
    }

    @SuppressWarnings("CASTY-0618")
    void suppressed(JudgeRef judge) {
        judge.as(String.class);
    }
}

@Actor
final class Judge extends NamedBase {
    @On
    void accepted(Narrowings.Accepted verdict, JudgeContext ctx) {
        ctx.self().as(Narrowings.Verdict.class);
        ctx.self().as(Narrowings.Signal.class); // CASTY-0618
    }

    @On
    void rejected(Narrowings.Rejected verdict) {}

    @On
    void up(Narrowings.Up signal) {}

    @On
    void box(Narrowings.Box<String> box) {}

    @On
    void open(Narrowings.Open message) {}
}
