/** Tests the log and the health report while an external service is down. */
@NullMarked
package dev.casty.tests.outage;

import org.jspecify.annotations.NullMarked;
