/** Transactions over several actors, on every kind of storage that supports them. */
@NullMarked
package dev.casty.tests.transactions;

import org.jspecify.annotations.NullMarked;
