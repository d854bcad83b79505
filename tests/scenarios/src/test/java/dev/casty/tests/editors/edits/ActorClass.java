package dev.casty.tests.editors.edits;

import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A keyed actor. */
final class ActorClass extends Declared {
    final List<MessageClass> messages = new ArrayList<>();
    final List<String> behaviors = new ArrayList<>();
    final List<ValueClass> fields = new ArrayList<>();
    final boolean isClosed;
    boolean isDurable;
    boolean usesMethods;

    /** Whether its behaviors have a fallback instead of repeating the operations. */
    boolean hasFallbacks;

    /** The message of another actor whose result it handles while it is durable. */
    @Nullable
    MessageClass called;

    String keyPrefix;

    /** The class that every handler calls. */
    @Nullable
    RuleClass rule;

    ActorClass(String name, Place place, boolean isClosed, String keyPrefix) {
        super(name, place);
        this.isClosed = isClosed;
        this.keyPrefix = keyPrefix;
    }

    List<MessageClass> accepted() {
        return messages.stream().filter(Declared::exists).toList();
    }

    String refIn(SourceText file) {
        return file.use(place, name + "Ref");
    }

    String operationsIn(SourceText file) {
        return file.use(place, name + "Op");
    }

    @Override
    String source(SourceText file) {
        var members = new ArrayList<String>();
        var records = accepted().stream().filter(each -> !each.isOperation()).toList();
        boolean hasProtocol = isClosed && !records.isEmpty();
        if (hasProtocol) {
            members.add(records.stream()
                    .map(each -> each.in(file))
                    .collect(joining(", ", "public sealed interface Message permits ", " {}")));
        }
        records.stream().filter(each -> each.isNested).forEach(each -> members.add(each.source(file)));
        IntStream.range(0, fields.size())
                .filter(each -> fields.get(each).exists())
                .forEach(each -> members.add(fields.get(each).in(file) + " field" + each + ";"));
        members.add("public " + name + "(String key) {}");
        if (isDurable && isClosed) {
            members.add("public record Row(long partOwed, long partInvoiced) {}");
            members.add("@View Row row() { return new Row(1, 2); }");
        }
        for (var message : accepted()) {
            IntStream.range(0, message.handlerCount).forEach(copy -> members.add(handler(message, copy, file)));
        }
        if (isDurable && called != null && called.exists()) {
            members.add("@OnResult(%s.class) void answered(%s call, dev.casty.Result<%s> result) {}"
                    .formatted(
                            called.actor.in(file), called.in(file), called.reply.equals("void") ? "Void" : "Integer"));
        }
        behaviors.forEach(each -> members.add(behavior(each, file)));
        var elements = Stream.of(
                        hasProtocol ? "value = " + name + ".Message.class" : "", usesMethods ? "methods = true" : "")
                .filter(each -> !each.isEmpty())
                .collect(joining(", "));
        var annotations =
                Stream.of("@Actor(" + elements + ")", isDurable ? "@Durable" : "", "@Keyed(\"" + keyPrefix + "\")");
        return SourceText.block(annotations.collect(joining(" ")) + "\npublic final class " + name, members.stream());
    }

    private String behavior(String behavior, SourceText file) {
        var handlers = accepted().stream()
                .map(each -> hasFallbacks && each.isOperation()
                        ? "@On(" + name + "Op.class) void other() {}"
                        : handler(each, 0, file))
                .distinct();
        return SourceText.block("final class " + behavior + " implements dev.casty.Behavior", handlers);
    }

    /**
     * Only the handlers of a closed protocol take the context, so that some actors never name a generated class. A copy
     * of an operation overloads it.
     */
    private String handler(MessageClass message, int copy, SourceText file) {
        var parameters = Stream.of(
                        message.isOperation() ? message.parameters(file) : Stream.of(message.in(file) + " message"),
                        Stream.of(name + "Context ctx").filter(_ -> isClosed),
                        Stream.of("int again").filter(_ -> message.isOperation() && copy > 0))
                .flatMap(each -> each)
                .collect(joining(", "));
        var annotation = usesMethods && !message.isOperation() ? "@On(" + message.in(file) + ".class)" : "@On";
        var method = message.handler + (message.isOperation() ? "" : "Again".repeat(copy));
        var call = rule != null && rule.exists() ? rule.in(file) + ".check(); " : "";
        var result = message.reply.equals("void") ? "" : "return 1; ";
        return annotation + " public " + message.reply + " " + method + "(" + parameters + ") { " + call + result + "}";
    }
}
