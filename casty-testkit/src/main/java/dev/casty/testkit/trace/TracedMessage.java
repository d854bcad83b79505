package dev.casty.testkit.trace;

import dev.casty.telemetry.MessageInfo.Kind;

/** A message in a trace, with its sender, its receiver and whether it has been handled. */
final class TracedMessage {
    final long number;
    final Kind kind;
    final String from;

    /** The addressed path, replaced by the actual receiver when the handler starts. */
    String to;

    final Class<?> messageClass;
    final String message;
    boolean hasStarted;

    TracedMessage(long number, Kind kind, String from, String to, Class<?> messageClass, String message) {
        this.number = number;
        this.messageClass = messageClass;
        this.kind = kind;
        this.from = from;
        this.to = to;
        this.message = message;
    }
}
