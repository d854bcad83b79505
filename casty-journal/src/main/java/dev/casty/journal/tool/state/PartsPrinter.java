package dev.casty.journal.tool.state;

import dev.casty.journal.tool.console.Text;
import dev.casty.journal.tool.value.MessagePackFormatter;
import dev.casty.journal.tool.value.PrintLimits;
import dev.casty.runtime.durable.inspection.StoredParts;
import dev.casty.runtime.durable.inspection.StoredParts.Call;
import dev.casty.runtime.durable.inspection.StoredParts.Delivery;
import dev.casty.runtime.durable.inspection.StoredParts.Message;
import dev.casty.runtime.durable.inspection.StoredParts.PendingReminder;
import dev.casty.runtime.durable.inspection.StoredParts.Request;
import java.io.PrintStream;
import java.util.List;
import java.util.function.Function;

/** Prints an actor's reminders, deliveries, stash, events, calls and requests. Empty sections are left out. */
record PartsPrinter(PrintStream out, PrintLimits limits) {
    void print(StoredParts parts) {
        section("reminders:", parts.reminders(), this::reminder);
        section("to deliver:", parts.deliveries(), this::delivery);
        section("dead letters, which their receivers can't handle:", parts.deadLetters(), this::delivery);
        section("stashed:", parts.stashed(), this::withId);
        printEvents(parts.events());
        section("open calls:", parts.calls(), PartsPrinter::call);
        section(
                "remembered requests:",
                parts.requests().stream().filter(each -> !each.isSkipped()).toList(),
                PartsPrinter::request);
    }

    private <T> void section(String title, List<T> items, Function<T, String> describe) {
        if (!items.isEmpty()) {
            out.println(title);
        }
        items.forEach(each -> out.println("  " + describe.apply(each)));
    }

    private void printEvents(List<Message> events) {
        int omitted = Math.max(0, events.size() - limits.elements());
        section(
                omitted == 0 ? "events:" : "events, without the oldest " + omitted + ":",
                events.subList(omitted, events.size()),
                this::withId);
    }

    private String reminder(PendingReminder reminder) {
        var again = reminder.interval() == null ? "" : ", and every " + reminder.interval();
        return Text.printable(reminder.message().id()) + ": " + reminder.due() + again + ", "
                + content(reminder.message());
    }

    private String delivery(Delivery delivery) {
        var reason =
                delivery.reason().isEmpty() ? "" : System.lineSeparator() + "    " + Text.printable(delivery.reason());
        return Text.printable(delivery.message().id() + " to " + delivery.receiver()) + ": "
                + content(delivery.message()) + reason;
    }

    private String withId(Message message) {
        return Text.printable(message.id()) + ": " + content(message);
    }

    private String content(Message message) {
        return Text.printable(message.type()) + " "
                + MessagePackFormatter.format(message.bytes(), limits).text(2);
    }

    private static String call(Call call) {
        return Text.printable(call.message().id() + " to " + call.receiver() + ": "
                + call.message().type() + ", " + call.outcome()
                + (call.deadline() == null ? "" : ", deadline " + call.deadline()));
    }

    private static String request(Request request) {
        return Text.printable(
                request.key() + (request.isOfSource() ? " at " + request.number() : "") + ": " + request.type() + ", "
                        + request.outcome() + (request.expiry() == null ? "" : ", until " + request.expiry()));
    }
}
