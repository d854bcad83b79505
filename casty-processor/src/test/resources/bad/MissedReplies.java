// expect: CASTY-0124 | void giveUp( | MissedReplies.giveUp is an operation | Terminal.charge replies | @On(Declined.class)
package bad;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import java.util.concurrent.CompletionStage;

@Actor(methods = true)
@Durable
final class MissedReplies {
    sealed interface Verdict {}

    record Approved() implements Verdict {}

    record Declined() implements Verdict {}

    record Balance() {}

    @On
    void pay(TerminalRef terminal, MissedRepliesRef other, MissedRepliesContext ctx) {
        ctx.deliverTo(terminal).charge();
    }

    @On
    void giveUp(Declined verdict) {}

    @On(Approved.class)
    void approved() {}

    @On
    void acceptedAsAMessageToo(Approved verdict) {}

    @On
    @SuppressWarnings("CASTY-0124")
    void suppressed(Verdict verdict) {}

    @On
    void takesAClassOfTheJdk(String name) {}

    @On
    Balance takesTheReplyOfADurableActor(Balance balance) {
        return balance;
    }
}

@Actor(methods = true)
final class Terminal {
    @On
    CompletionStage<MissedReplies.Verdict> charge() {
        return null;
    }

    @On
    String name() {
        return "";
    }
}
