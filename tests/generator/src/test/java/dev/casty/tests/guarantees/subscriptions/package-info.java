/** The emitters and subscribers of generated programs, and the rules for the events that a subscriber stores. */
@NullMarked
package dev.casty.tests.guarantees.subscriptions;

import org.jspecify.annotations.NullMarked;
