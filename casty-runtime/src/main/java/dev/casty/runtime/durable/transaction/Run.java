package dev.casty.runtime.durable.transaction;

/** The message as which listeners see a transaction. Its name appears in the span. */
record Run() {}
