/**
 * Transactions. The caller's thread is the {@code Coordinator}, and each participant serves it in a {@code Hold}. See
 * docs/decisions/transactions.md.
 */
@NullMarked
package dev.casty.runtime.durable.transaction;

import org.jspecify.annotations.NullMarked;
