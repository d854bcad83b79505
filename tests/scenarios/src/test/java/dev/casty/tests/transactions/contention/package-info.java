/** Checks strict serializability while many transactions contend for a few actors, and therefore follow each other's queued commits. */
@NullMarked
package dev.casty.tests.transactions.contention;

import org.jspecify.annotations.NullMarked;
