/**
 * Carries out a durable actor's committed effects: deliveries, their replies, and reminders. Their stored form is in
 * {@code dev.casty.runtime.durable.parts}, their sending side in {@code outbox}, and what all of them share
 * in {@code context}.
 *
 * <pre>
 * ActorEffects           one activation's entry point
 *   OutboxSender         sends the outbox through a DeliveryChannel per receiver
 *   DurableReceiver      deduplicates incoming deliveries
 *   CallSender           takes each call to exactly one result
 *   RequestReceiver      handles once requests and calls at most once, and repeats their replies
 *   StashedEffects       offers stashed deliveries and replies to their handlers again
 *   ReminderRunner       fires reminders, which ReminderSchedule sets
 * SystemEffects          state that outlives an activation: the FailureRegistry, and attempts in flight
 * </pre>
 */
@NullMarked
package dev.casty.runtime.durable.effects;

import org.jspecify.annotations.NullMarked;
