package dev.casty.testkit.trace;

import dev.casty.telemetry.MessageInfo.Kind;
import dev.casty.testkit.trace.TraceEvent.Answered;
import dev.casty.testkit.trace.TraceEvent.Note;
import dev.casty.testkit.trace.TraceEvent.Sent;
import dev.casty.testkit.trace.TraceEvent.Started;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Formats a trace as text. A message appears where its handler starts, because that order determines the outcome, and
 * the reply is on the same line if nothing happened in between. Unhandled messages appear where they were sent.
 */
final class TraceFormatter {
    private static final int MAX_LINES = 200;

    private static final int MAX_ALIGNED_WIDTH = 36;

    private final List<TraceEvent> events;
    private final List<Line> lines = new ArrayList<>();

    private record Line(long nanos, String participants, String description) {}

    TraceFormatter(List<TraceEvent> events) {
        this.events = events;
    }

    String format() {
        for (int index = 0; index < events.size(); index++) {
            switch (events.get(index)) {
                case Sent sent -> sent(sent);
                case Started started -> {
                    var next = index + 1 < events.size() ? events.get(index + 1) : started;
                    boolean isAnswered = next instanceof Answered answer && answer.traced() == started.traced();
                    started(started, isAnswered ? " = " + ((Answered) next).outcome() : "");
                    index += isAnswered ? 1 : 0;
                }
                case Answered(var nanos, var traced, var outcome) ->
                    lines.add(new Line(nanos, traced.to + " => " + traced.from, outcome));
                case Note(var nanos, var text) -> lines.add(new Line(nanos, "", text));
            }
        }
        return write();
    }

    private void sent(Sent sent) {
        var traced = sent.traced();
        if (traced.kind == Kind.TIMER) {
            lines.add(new Line(sent.nanos(), traced.to, "sets a timer for " + traced.message));
        } else if (!traced.hasStarted) {
            lines.add(new Line(sent.nanos(), traced.from + " -> " + traced.to, traced.message + " is not handled"));
        }
    }

    private void started(Started started, String reply) {
        var traced = started.traced();
        var participants = (traced.kind == Kind.TIMER ? "timer" : traced.from) + " -> " + started.receiver();
        lines.add(new Line(started.nanos(), participants, traced.message + reply));
    }

    private String write() {
        int from = Math.max(0, lines.size() - MAX_LINES);
        int width = lines.stream()
                .skip(from)
                .mapToInt(each -> each.participants().length())
                .filter(each -> each <= MAX_ALIGNED_WIDTH)
                .max()
                .orElse(0);
        var text = new StringBuilder();
        if (from > 0) {
            text.append("    ... earlier lines are omitted\n");
        }
        var last = "";
        for (var line : lines.subList(from, lines.size())) {
            var time = time(line.nanos());
            var shownTime = time.equals(last) ? " ".repeat(time.length()) : time;
            var padding = " ".repeat(Math.max(0, width - line.participants().length()));
            var subject = line.participants().isEmpty() ? "* " : line.participants() + padding + "  ";
            text.append("    " + shownTime + "  " + subject + line.description() + "\n");
            last = time;
        }
        return text.toString();
    }

    private static String time(long nanos) {
        long millis = nanos / 1_000_000;
        return String.format(
                Locale.ROOT,
                "%d:%02d:%02d.%03d",
                millis / 3_600_000,
                millis / 60_000 % 60,
                millis / 1_000 % 60,
                millis % 1_000);
    }
}
