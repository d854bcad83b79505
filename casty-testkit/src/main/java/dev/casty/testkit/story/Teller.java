package dev.casty.testkit.story;

import dev.casty.telemetry.MessageInfo.Kind;
import dev.casty.testkit.story.Happening.Answered;
import dev.casty.testkit.story.Happening.Begun;
import dev.casty.testkit.story.Happening.Noted;
import dev.casty.testkit.story.Happening.Sent;
import java.util.ArrayList;
import java.util.List;

/**
 * Formats a trace as text. A message appears where its handler starts, because that order determines the outcome, and
 * the reply is on the same line if nothing happened in between. Unhandled messages appear where they were sent.
 */
final class Teller {
    private static final int LONGEST = 200;

    private static final int WIDEST = 36;

    private final List<Happening> happenings;
    private final List<Line> lines = new ArrayList<>();

    private record Line(long nanos, String who, String what) {}

    Teller(List<Happening> happenings) {
        this.happenings = happenings;
    }

    String tell() {
        for (int at = 0; at < happenings.size(); at++) {
            switch (happenings.get(at)) {
                case Sent sent -> sent(sent);
                case Begun begun -> {
                    var next = at + 1 < happenings.size() ? happenings.get(at + 1) : begun;
                    boolean isAnswered = next instanceof Answered answer && answer.exchange() == begun.exchange();
                    begun(begun, isAnswered ? " = " + ((Answered) next).outcome() : "");
                    at += isAnswered ? 1 : 0;
                }
                case Answered(var nanos, var exchange, var outcome) ->
                    lines.add(new Line(nanos, exchange.to + " => " + exchange.from, outcome));
                case Noted(var nanos, var text) -> lines.add(new Line(nanos, "", text));
            }
        }
        return write();
    }

    private void sent(Sent sent) {
        var exchange = sent.exchange();
        if (exchange.kind == Kind.TIMER) {
            lines.add(new Line(sent.nanos(), exchange.to, "sets a timer for " + exchange.message));
        } else if (!exchange.begun) {
            lines.add(new Line(sent.nanos(), who(exchange), exchange.message + " is not handled"));
        }
    }

    private void begun(Begun begun, String reply) {
        var exchange = begun.exchange();
        var who = (exchange.kind == Kind.TIMER ? "timer" : exchange.from) + " -> " + begun.receiver();
        lines.add(new Line(begun.nanos(), who, exchange.message + reply));
    }

    private static String who(Exchange exchange) {
        return exchange.from + " -> " + exchange.to;
    }

    private String write() {
        int from = Math.max(0, lines.size() - LONGEST);
        int width = lines.stream()
                .skip(from)
                .mapToInt(each -> each.who().length())
                .filter(each -> each <= WIDEST)
                .max()
                .orElse(0);
        var text = new StringBuilder();
        if (from > 0) {
            text.append("    ... earlier lines are omitted\n");
        }
        var last = "";
        for (var line : lines.subList(from, lines.size())) {
            var time = time(line.nanos());
            var who = line.who();
            text.append("    ")
                    .append(time.equals(last) ? " ".repeat(time.length()) : time)
                    .append("  ");
            if (who.isEmpty()) {
                text.append("* ");
            } else {
                text.append(who)
                        .append(" ".repeat(Math.max(0, width - who.length())))
                        .append("  ");
            }
            text.append(line.what()).append('\n');
            last = time;
        }
        return text.toString();
    }

    private static String time(long nanos) {
        long millis = nanos / 1_000_000;
        return "%d:%02d:%02d.%03d"
                .formatted(millis / 3_600_000, millis / 60_000 % 60, millis / 1_000 % 60, millis % 1_000);
    }
}
