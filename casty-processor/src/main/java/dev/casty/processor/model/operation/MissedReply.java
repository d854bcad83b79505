package dev.casty.processor.model.operation;

/**
 * An operation whose only argument is the reply of a delivery, which it would never get.
 *
 * @param handler the name of the method that returns the reply, such as {@code Gateway.charge}
 */
public record MissedReply(Operation operation, String handler) {}
