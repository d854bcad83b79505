/**
 * The built-in {@link dev.casty.cluster.authority.Authority}: Paxos among a small, changeable set of voters, which the
 * public API calls founders. Each register is a CASPaxos instance (Rystsov, "CASPaxos: Replicated State Machines
 * without logs", 2018), so there is no leader to elect and no log to truncate.
 */
@NullMarked
package dev.casty.cluster.replicated.paxos;

import org.jspecify.annotations.NullMarked;
