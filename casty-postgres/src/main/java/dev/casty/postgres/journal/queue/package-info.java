/** The bounded task queues that feed the journal's threads. */
@NullMarked
package dev.casty.postgres.journal.queue;

import org.jspecify.annotations.NullMarked;
