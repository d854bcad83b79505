package dev.casty.runtime.actor.telemetry;

/**
 * A snapshot of one actor's backlog for metrics, taken while the actor keeps running.
 *
 * @param mailboxSize the number of messages in the mailbox, counted up to 10,000
 * @param oldestNanos the age of the oldest message whose arrival time is known, or 0 if there is none
 * @param timers the number of pending timers
 * @param deliveries the number of unconfirmed deliveries
 */
public record CellStats(int mailboxSize, long oldestNanos, int timers, int deliveries) {}
