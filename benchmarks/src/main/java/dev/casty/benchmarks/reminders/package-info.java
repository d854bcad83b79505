/** What reminders cost while they wait, and how late they come. Start at {@link dev.casty.benchmarks.reminders.ReminderCosts}. */
package dev.casty.benchmarks.reminders;
