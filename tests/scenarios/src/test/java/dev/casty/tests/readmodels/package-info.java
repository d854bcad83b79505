/** Views, the event log and projections. */
@NullMarked
package dev.casty.tests.readmodels;

import org.jspecify.annotations.NullMarked;
