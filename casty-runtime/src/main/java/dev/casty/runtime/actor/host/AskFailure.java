package dev.casty.runtime.actor.host;

import dev.casty.AskException;

/**
 * The reason why an ask failed, as a factory for its exception. The exception is created where it is thrown, so that it
 * has the caller's stack trace.
 */
@FunctionalInterface
public interface AskFailure {
    AskException toException();
}
