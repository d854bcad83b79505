package dev.casty.tests.guarantees.release;

import dev.casty.tests.guarantees.release.ActorSource.Message;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.stream.Collectors;

/**
 * The edits that convert the actors of any release from message records to methods. Each record becomes an operation
 * with the same stored name, and each send or ask becomes a call of its method. An operation passes its arguments to
 * the former handler, so both styles have the same logic.
 */
final class Conversion {
    /** The exporters handle only events, and sagas have no operations. */
    private static final List<String> ACTORS = List.of("Worker", "Gateway", "Account", "Ledger", "BankAccount", "Name");

    private static final List<String> CALLERS =
            List.of("Interpreter", "TypedClient", "TypedShop", "TypedBank", "BankAccount", "Payment");

    /** Matches the way of sending, the record, its arguments and the timeout if there is one. */
    private static final String CALL =
            "\\.(send|ask|askAsync)\\(\\s*new \\w+Op\\.(\\w+)\\((" + Sources.ARGUMENTS + ")\\)(?:,\\s*(\\w+))?\\)";

    private final Sources sources;

    Conversion(Sources sources) {
        this.sources = sources;
    }

    void apply() {
        ACTORS.forEach(file -> convert(ActorSource.read(sources, file)));
        CALLERS.forEach(file -> sources.replace(file, CALL, Conversion::call));
        convertDeliveries();
    }

    private void convert(ActorSource actor) {
        var file = actor.file();
        var messages = actor.messages().stream().map(Message::name).collect(Collectors.joining("|"));
        var records = actor.className() + "Op.$1";
        sources.replace(file, "@Actor\\b(?:\\((refusals[^)]*)\\))?", "@Actor(methods = true, $1)");
        sources.replace(file, "methods = true(?:, (?=\\)))?", "methods = true");
        sources.replace(file, ActorSource.declaration(messages), "");
        sources.replace(file, ActorSource.HANDLER, handler -> handler(actor, handler));
        sources.replace(file, "(?<![.$])\\b(" + messages + ")\\b", records);
        sources.replaceEverywhere("\\b" + actor.className() + "\\.(" + messages + ")\\b", records);
    }

    private static String handler(ActorSource actor, MatchResult handler) {
        var type = handler.group(4);
        return actor.messages().stream()
                .filter(each -> each.name().equals(type))
                .findFirst()
                .map(message -> operation(actor, message, handler))
                .orElseGet(() -> handler.group().replace("@On", "@On(" + type + ".class)"));
    }

    // @On int book(int purchase, int amount, LedgerContext ctx) { return book(new Book(purchase, amount), ctx); }
    // int book(Book book, LedgerContext ctx) {
    private static String operation(ActorSource actor, Message message, MatchResult handler) {
        var result = handler.group(2);
        var others = handler.group(5);
        boolean keepsName = message.storedName().equals(ActorSource.storedName(actor.file(), message.name()));
        return "@On %s %s %s %s(%s) { %s %s(new %s(%s)%s); }\n%s"
                .formatted(
                        keepsName ? "" : "@StableName(\"" + message.storedName() + "\")",
                        handler.group(1),
                        result,
                        method(message.name()),
                        (message.components() + others).replaceFirst("^, ", ""),
                        result.equals("void") ? "" : "return",
                        handler.group(3),
                        message.name(),
                        ActorSource.names(message.components()),
                        ActorSource.names(others),
                        handler.group().substring(handler.start(2) - handler.start()));
    }

    // .book(1, 2)    .ask(timeout).book(1, 2)    .askAsync().book(1, 2)    .send().book(1, 2)
    private static String call(MatchResult call) {
        var timeout = call.group(4) == null ? "" : call.group(4);
        var way = "." + call.group(1) + "(" + timeout + ")";
        return (way.equals(".ask()") ? "" : way) + "." + method(call.group(2)) + "(" + call.group(3) + ")";
    }

    /** In an actor with operations, the context returns the one-way form of a receiver. */
    private void convertDeliveries() {
        var direct = "(ctx\\.(?:deliverTo|compensate)\\(" + Sources.ARGUMENTS + "\\)|\\breceiver)\\s*\\.send\\(\\)";
        sources.replace("BankAccount", direct, "$1");
        sources.replace("Interpreter", direct, "$1");
        sources.replace("Interpreter", "WorkerRef receiver\\)", "WorkerRef.OneWay receiver)");
    }

    private static String method(String record) {
        return record.substring(0, 1).toLowerCase(Locale.ROOT) + record.substring(1);
    }
}
