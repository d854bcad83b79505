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

    @Override
    String source(SourceText file) {
        var members = new ArrayList<String>();
        if (isClosed) {
            members.add(accepted().stream()
                    .map(each -> each.in(file))
                    .collect(joining(", ", "public sealed interface Message permits ", " {}")));
        }
        accepted().stream().filter(each -> each.isNested).forEach(each -> members.add(each.source(file)));
        IntStream.range(0, fields.size())
                .filter(each -> fields.get(each).exists())
                .forEach(each -> members.add(fields.get(each).in(file) + " field" + each + ";"));
        members.add("public " + name + "(String key) {}");
        if (isDurable && isClosed) {
            members.add("public record Row(long partOwed, long partInvoiced) {}");
            members.add("@View Row row() { return new Row(1, 2); }");
        }
        for (var message : accepted()) {
            IntStream.range(0, message.handlerCount)
                    .forEach(copy -> members.add(handler(message, message.handler + "Again".repeat(copy), file)));
        }
        behaviors.forEach(each -> members.add(SourceText.block(
                "final class " + each + " implements dev.casty.Behavior",
                accepted().stream().map(message -> handler(message, message.handler, file)))));
        var annotations = Stream.of(
                isClosed ? "@Actor(" + name + ".Message.class)" : "@Actor",
                isDurable ? "@Durable" : "",
                "@Keyed(\"" + keyPrefix + "\")");
        return SourceText.block(annotations.collect(joining(" ")) + "\npublic final class " + name, members.stream());
    }

    /** Only the handlers of a closed protocol take the context, so that some actors never name a generated class. */
    private String handler(MessageClass message, String method, SourceText file) {
        var context = isClosed ? ", " + name + "Context ctx" : "";
        var call = rule != null && rule.exists() ? rule.in(file) + ".check(); " : "";
        var result = message.reply.equals("void") ? "" : "return 1; ";
        return "@On " + message.reply + " " + method + "(" + message.in(file) + " message" + context + ") { " + call
                + result + "}";
    }
}
