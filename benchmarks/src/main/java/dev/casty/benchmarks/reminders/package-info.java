/**
 * Measures what pending reminders cost and how late they fire. Start at
 * {@link dev.casty.benchmarks.reminders.ReminderCosts}.
 */
package dev.casty.benchmarks.reminders;
