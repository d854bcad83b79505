/** Handlers that run at the times of a cron expression. Start with {@link dev.casty.schedule.Schedule}. */
package dev.casty.schedule;
