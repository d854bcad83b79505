package dev.casty.tests.rules;

import static java.time.Duration.ofMinutes;

import dev.casty.annotation.Actor;
import dev.casty.annotation.Durable;
import dev.casty.annotation.On;
import dev.casty.annotation.OnStart;
import dev.casty.annotation.Provided;
import dev.casty.annotation.Retry;
import dev.casty.cluster.Mergeable;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** A durable actor that records the notes that it handles, and otherwise follows a {@link Script}. */
@Actor
@Durable
final class Teller implements Mergeable<Teller> {
    record Note(String text) {}

    record Limited(String text) {}

    record Async(String text) {}

    record Stashed(String text) {}

    record Run(String action) {}

    record Deliver(TellerRef to, List<String> texts) {}

    /** Delivers requests to a provider, and then runs the reaction to "called". */
    record Call(ProviderRef to, Provider.Kind kind, List<String> texts) {}

    record Show() {}

    record Label() {}

    private final Script script;
    private final String label;

    List<String> notes = new ArrayList<>();

    Teller(String label, @Provided Script script) {
        this.label = label;
        this.script = script;
    }

    @OnStart
    void start(TellerContext ctx) {
        script.starts.add(ctx.self().path() + " " + label);
        script.onStart.accept(ctx);
    }

    @On
    void note(Note note, TellerContext ctx) {
        notes.add(note.text());
        script.attempt(note.text());
        react(note.text(), ctx);
    }

    @On
    @Retry(maxAttempts = 5, initialBackoff = "1s", maxBackoff = "1s")
    void limited(Limited note) {
        script.attempt(note.text());
    }

    @On
    CompletionStage<Note> async(Async note) {
        notes.add(note.text());
        script.attempt(note.text());
        return script.stages.get(note.text());
    }

    @On
    @Retry(maxAttempts = 3)
    void stashed(Stashed note, TellerContext ctx) {
        ctx.stash();
    }

    @On
    void run(Run run, TellerContext ctx) {
        react(run.action(), ctx);
    }

    @On
    void deliver(Deliver order, TellerContext ctx) {
        order.texts().forEach(text -> ctx.deliverTo(order.to()).send(new Note(text)));
        react("delivered", ctx);
    }

    @On
    void call(Call order, TellerContext ctx) {
        var provider = ctx.deliverTo(order.to());
        for (var text : order.texts()) {
            switch (order.kind()) {
                case BLOCKING -> provider.send(new Provider.Blocking(text));
                case ASYNC -> provider.send(new Provider.Async(text));
                case TWICE -> provider.send(new Provider.Twice(text));
                case TIMED -> provider.send(new Provider.Timed(text));
                case ABORTING -> provider.send(new Provider.Aborting(text));
                case REFUSING -> provider.send(new Provider.Refusing(text));
            }
        }
        react("called", ctx);
    }

    @On
    List<String> show(Show question) {
        return List.copyOf(notes);
    }

    @On
    String label(Label question) {
        return label;
    }

    @Override
    public void merge(Teller base, Teller theirs) {
        theirs.notes.stream().filter(each -> !notes.contains(each)).forEach(notes::add);
    }

    private void react(String text, TellerContext ctx) {
        script.reactions.getOrDefault(text, _ -> {}).accept(ctx);
    }

    static List<String> notesOf(TellerRef teller) {
        return teller.ask(new Show(), ofMinutes(1));
    }

    static void deliver(TellerRef from, TellerRef to, String... texts) {
        from.ask(new Deliver(to, List.of(texts)), ofMinutes(1));
    }

    static void call(TellerRef from, ProviderRef to, Provider.Kind kind, String... texts) {
        from.ask(new Call(to, kind, List.of(texts)), ofMinutes(1));
    }

    static void call(TellerRef from, ProviderRef to, String... texts) {
        call(from, to, Provider.Kind.BLOCKING, texts);
    }
}
