/**
 * Carries out what a durable actor has committed to: deliveries, their replies, and reminders. The stored form is in
 * {@link dev.casty.runtime.durable}, and the actor is known only as an {@link dev.casty.runtime.effects.EffectHost}.
 *
 * <pre>
 * ActorEffects             one activation's entry point
 *   Sender                 sends the outbox: a Channel per receiver, Replies, SequenceCloser, Backpressure
 *   DurableReceiver        deduplicates incoming deliveries
 *   StashedEffects         offers stashed deliveries and replies to their handlers again
 *   ReminderRunner         fires reminders, which ReminderSchedule sets
 * TransientReceiver        keeps deliveries to a non-durable actor in order
 * SystemEffects            what outlives an activation: the FailureRegistry, and attempts in flight
 * </pre>
 */
@NullMarked
package dev.casty.runtime.effects;

import org.jspecify.annotations.NullMarked;
