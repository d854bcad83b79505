/** Tests of actors that combine reminders and deliveries, under crashes and node failures. */
@NullMarked
package dev.casty.tests.effects;

import org.jspecify.annotations.NullMarked;
