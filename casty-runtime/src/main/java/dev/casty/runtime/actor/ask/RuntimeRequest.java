package dev.casty.runtime.actor.ask;

/** A message that the runtime answers in place of a handler. It doesn't count against a mailbox's capacity. */
public interface RuntimeRequest {}
