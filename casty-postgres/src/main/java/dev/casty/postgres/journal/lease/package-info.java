/** The right to write: the lease row, its renewal and takeover, and the detection of lost commits. */
@NullMarked
package dev.casty.postgres.journal.lease;

import org.jspecify.annotations.NullMarked;
