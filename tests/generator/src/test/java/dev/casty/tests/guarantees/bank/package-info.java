/**
 * Runs concurrent transactions, asks and sagas on a few accounts, and checks that their history is strictly
 * serializable.
 */
@NullMarked
package dev.casty.tests.guarantees.bank;

import org.jspecify.annotations.NullMarked;
