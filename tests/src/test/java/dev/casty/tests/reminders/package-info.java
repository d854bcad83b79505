/** Tests of durable actors' reminders, through the public API. */
@NullMarked
package dev.casty.tests.reminders;

import org.jspecify.annotations.NullMarked;
