package dev.casty.testkit.trace;

import dev.casty.ActorFailedException;
import dev.casty.telemetry.MessageInfo;
import java.util.concurrent.CompletionException;

/** Formats messages, replies and exceptions for a line of a trace. */
final class ValueFormatter {
    private static final int MAX_LENGTH = 160;

    private ValueFormatter() {}

    static String message(MessageInfo message) {
        return truncate(Redaction.message(message.message(), message.receiver()));
    }

    static String reply(MessageInfo ask) {
        var reply = ask.reply();
        return reply == null ? "done" : truncate(Redaction.reply(reply, ask.message(), ask.receiver()));
    }

    private static String truncate(String text) {
        return text.length() <= MAX_LENGTH ? text : text.substring(0, MAX_LENGTH) + "...";
    }

    /** Describes an exception in one line, unwrapping exceptions that only report another actor's failure. */
    static String failure(Throwable failure) {
        var reason = failure;
        while (reason.getCause() != null
                && (reason instanceof ActorFailedException || reason instanceof CompletionException)) {
            reason = reason.getCause();
        }
        var message = reason.getMessage();
        return reason.getClass().getSimpleName()
                + (message == null ? "" : ": " + message.lines().findFirst().orElse(""));
    }
}
