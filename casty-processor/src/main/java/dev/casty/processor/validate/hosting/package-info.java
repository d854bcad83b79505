/** Checks roles, pools, schedules and subscriptions. */
@NullMarked
package dev.casty.processor.validate.hosting;

import org.jspecify.annotations.NullMarked;
