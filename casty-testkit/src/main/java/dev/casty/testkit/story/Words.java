package dev.casty.testkit.story;

import dev.casty.ActorFailedException;
import dev.casty.telemetry.MessageInfo;
import java.util.concurrent.CompletionException;

/** Formats messages, replies and exceptions for a line of a trace. */
final class Words {
    private static final int LONGEST = 160;

    private Words() {}

    static String message(MessageInfo message) {
        return shortened(Redaction.message(message.message(), message.receiver()));
    }

    static String reply(MessageInfo ask) {
        var reply = ask.reply();
        return reply == null ? "done" : shortened(Redaction.reply(reply, ask.message(), ask.receiver()));
    }

    private static String shortened(String text) {
        return text.length() <= LONGEST ? text : text.substring(0, LONGEST) + "...";
    }

    /** Describes an exception in one line, unwrapping exceptions that only report another actor's failure. */
    static String of(Throwable failure) {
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
