/**
 * The part of the cluster for nodes that share one journal, such as a PostgreSQL database. Only a shard's owner writes
 * to the journal, with a fencing token. {@link dev.casty.cluster.sharedjournal.SharedJournalStorage} creates the
 * components, and {@link dev.casty.cluster.sharedjournal.SharedStateJournal} is where a write enters.
 */
@NullMarked
package dev.casty.cluster.sharedjournal;

import org.jspecify.annotations.NullMarked;
