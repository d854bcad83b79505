/**
 * Transactions, which change several durable keyed actors atomically. Start with
 * {@link dev.casty.ActorSystem#transaction}.
 */
@NullMarked
package dev.casty.transaction;

import org.jspecify.annotations.NullMarked;
