package dev.casty.tests.puppet;

import dev.casty.Behavior;
import dev.casty.ReplyTo;
import dev.casty.Request;
import dev.casty.annotation.Actor;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import dev.casty.annotation.OnStop;
import dev.casty.annotation.PostRestart;
import dev.casty.annotation.PreRestart;
import java.util.concurrent.CompletionStage;

/** An actor whose handlers and hooks run code that the test supplies. */
@Actor
public class Puppet {
    /** Code to run in a handler. */
    @FunctionalInterface
    public interface Action {
        void run(PuppetContext context) throws Throwable;
    }

    /** Code that computes a handler's reply. */
    @FunctionalInterface
    public interface Computation<T> {
        T run(PuppetContext context) throws Throwable;
    }

    /** Code to run in a handler that replies later. */
    @FunctionalInterface
    public interface Deferred {
        void run(PuppetContext context, ReplyTo<String> replyTo) throws Throwable;
    }

    /** Runs the action and replies with an acknowledgment. */
    public record Act(Action action) {}

    /** Replies with the computed value. */
    public record Compute(Computation<Object> action) {}

    /** Replies through a {@link ReplyTo}. */
    public record Defer(Deferred action) {}

    /** Replies with the result of a stage. */
    public record Stage(Computation<CompletionStage<String>> action) {}

    /** Appends the text to the script's log. */
    public record Note(String text) {}

    /** A request that is handled by a void fallback handler. */
    public sealed interface Question extends Request<String> {}

    /** A question whose fallback handler runs the action. */
    public record Ask(Action action) implements Question {}

    /** A second subtype, which makes the handler of {@code Question} a fallback. */
    public record Mute() implements Question {}

    /** A behavior that appends an exclamation mark to notes and has no handler for {@code Stage}. */
    public static final class Loud implements Behavior {
        private final Script script;

        public Loud(Script script) {
            this.script = script;
        }

        @On
        void act(Act msg, PuppetContext ctx) throws Throwable {
            msg.action().run(ctx);
        }

        @On
        void note(Note msg) {
            script.note(msg.text() + "!");
        }
    }

    /** A behavior that prefixes notes with its name. */
    public static final class Named implements Behavior {
        private final Script script;
        private final String name;

        public Named(Script script, String name) {
            this.script = script;
            this.name = name;
        }

        @On
        void act(Act msg, PuppetContext ctx) throws Throwable {
            msg.action().run(ctx);
        }

        @On
        void note(Note msg) {
            script.note(name + ":" + msg.text());
        }
    }

    private final Script script;
    private final int instance;

    public Puppet(Script script) throws Throwable {
        this.script = script;
        instance = script.newInstance();
        script.onConstruct.run();
    }

    @OnStart
    void start(PuppetContext ctx) throws Throwable {
        script.note("start#" + instance);
        script.onStart.run(ctx);
    }

    @OnStop
    void stop(PuppetContext ctx) throws Throwable {
        script.note("stop#" + instance);
        script.onStop.run(ctx);
    }

    @PreRestart
    void preRestart(PuppetContext ctx, Throwable cause, Object message) throws Throwable {
        script.note("preRestart#" + instance + " " + cause.getMessage() + " "
                + (message == null ? null : message.getClass().getSimpleName()));
        script.onPreRestart.run(ctx);
    }

    @PostRestart
    void postRestart(Throwable cause, PuppetContext ctx) throws Throwable {
        script.note("postRestart#" + instance + " " + cause.getMessage());
        script.onPostRestart.run(ctx);
    }

    @On
    void act(Act msg, PuppetContext ctx) throws Throwable {
        msg.action().run(ctx);
    }

    @On
    Object compute(Compute msg, PuppetContext ctx) throws Throwable {
        return msg.action().run(ctx);
    }

    @On
    void defer(Defer msg, ReplyTo<String> replyTo, PuppetContext ctx) throws Throwable {
        msg.action().run(ctx, replyTo);
    }

    @On
    CompletionStage<String> stage(PuppetContext ctx, Stage msg) throws Throwable {
        return msg.action().run(ctx);
    }

    @On
    void note(Note msg) {
        script.note(msg.text());
    }

    @On
    void question(Question msg, PuppetContext ctx) throws Throwable {
        if (msg instanceof Ask ask) {
            ask.action().run(ctx);
        }
    }
}
