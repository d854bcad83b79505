package dev.casty.runtime.storage.journal;

/**
 * One journal of a backup, and the empty journal into which it is restored.
 *
 * @param node the address that its node had when the backup was taken
 */
public record RestoredJournal(String node, StoredStates source, StateSink target) {}
