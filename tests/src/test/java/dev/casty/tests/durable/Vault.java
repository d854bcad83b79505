package dev.casty.tests.durable;

import dev.casty.Behavior;
import dev.casty.ReplyTo;
import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStop;
import dev.casty.annotation.PreRestart;
import dev.casty.tests.puppet.Puppet;
import dev.casty.tests.puppet.PuppetRef;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Appends marks to a text, and includes the whole text in its replies and messages. */
@Actor
@Durable
class Vault {
    record Add(String mark) {}

    record Read() {}

    record Tell(String mark, LedgerRef ledger) {}

    record Fail(String mark, LedgerRef ledger) {}

    record Defer(String mark) {}

    record Stage(String mark) {}

    /** Asks a helper that replies after {@code millis}. */
    record AskOut(String mark, PuppetRef helper, int millis) {}

    /** Answers another vault's ask. */
    record Answer(String mark, Promise promise) {}

    record Delete() {}

    /** Adds its mark and locks the vault with it. */
    record Lock(String mark) {}

    record Unlock() {}

    /** Like {@link Add} or {@link Lock}, but runs in a continuation. */
    record AddLater(String mark, boolean lock) {}

    /** Like {@link AddLater}, but runs from a timer and has no reply. */
    record AddSoon(String mark, int millis) {}

    /** A deferred reply that another actor sends. */
    record Promise(ReplyTo<String> replyTo, String text) {
        void keep() {
            replyTo.send(text);
        }
    }

    /** The prefix of a lock's mark. */
    static final String LOCKED = "[locked ";

    private static final String UNLOCKED = "[unlocked]";

    final Chronicle chronicle;
    String text = "";

    Vault(Chronicle chronicle) {
        this.chronicle = chronicle;
    }

    @On
    String add(Add message) {
        text += message.mark;
        return text;
    }

    @On
    String read(Read question) {
        expect("");
        return text;
    }

    @On
    String tell(Tell message) {
        text += message.mark;
        message.ledger.send(new Ledger.Line(text));
        return text;
    }

    @On
    String fail(Fail message) {
        var before = text;
        text += message.mark;
        message.ledger.send(new Ledger.Line(text));
        throw new IllegalStateException("<" + before + ">");
    }

    @On
    void defer(Defer message, ReplyTo<String> replyTo) {
        text += message.mark;
        chronicle.promises.add(new Promise(replyTo, text));
    }

    @On
    CompletionStage<String> stage(Stage message) {
        text += message.mark;
        var stage = new CompletableFuture<String>();
        chronicle.stages.put(stage, text);
        return stage;
    }

    @On
    String askOut(AskOut message) {
        text += message.mark;
        message.helper.ask(new Puppet.Defer((ctx, replyTo) ->
                ctx.schedule(Duration.ofMillis(message.millis), new Puppet.Act(_ -> replyTo.send("done")))));
        return text;
    }

    @On
    String answer(Answer message) {
        text += message.mark;
        message.promise.keep();
        return text;
    }

    @On
    void delete(Delete message, VaultContext ctx) {
        text += chronicle.mark("deleted", false);
        ctx.deleteState();
    }

    @On
    String lock(Lock message, VaultContext ctx) {
        expect("");
        text += message.mark;
        ctx.become(new Locked(message.mark));
        return text;
    }

    @On
    String unlock(Unlock message) {
        expect("");
        return text;
    }

    @On
    void addLater(AddLater message, VaultContext ctx, ReplyTo<String> replyTo) {
        var agreement = new CompletableFuture<String>();
        chronicle.stages.put(agreement, "agreed");
        ctx.pipeToSelf(
                agreement,
                (self, agreed) -> {
                    if (!message.lock) {
                        text += message.mark;
                    } else if (lastLock().isEmpty()) {
                        lock(new Lock(message.mark), ctx);
                    }
                    replyTo.send(text);
                },
                (self, failure) -> replyTo.fail(failure));
    }

    @On
    void addSoon(AddSoon message, VaultContext ctx) {
        ctx.schedule(Duration.ofMillis(message.millis), new Add(message.mark));
    }

    /** Returns the mark of the text's last lock, or an empty string if the vault was unlocked since. */
    private String lastLock() {
        int at = text.lastIndexOf(LOCKED);
        return at < 0 || text.indexOf(UNLOCKED, at) >= 0 ? "" : text.substring(at, text.indexOf(']', at) + 1);
    }

    /** Checks that the fields and the behavior agree about the lock. */
    private void expect(String lock) {
        if (!lastLock().equals(lock)) {
            chronicle.violation("locked by <" + lock + ">, but the text is <" + text + ">");
        }
    }

    /** Answers reads, and stashes additions until the vault is unlocked. */
    final class Locked implements Behavior {
        final String mark;

        Locked(String mark) {
            this.mark = mark;
        }

        @On
        String add(Add message, VaultContext ctx) {
            ctx.stash();
            return text;
        }

        @On
        String read(Read question) {
            expect(mark);
            return text;
        }

        @On
        String unlock(Unlock message, VaultContext ctx) {
            expect(mark);
            text += UNLOCKED;
            ctx.unbecome();
            ctx.unstashAll();
            return text;
        }
    }

    @PreRestart
    void beforeRestart() {
        text += chronicle.mark("restarting", false);
    }

    @OnStop
    void stop() {
        text += chronicle.mark("stopped", false);
    }
}
