/** Pools of workers that share one queue. Start with {@link dev.casty.pool.Pool}. */
package dev.casty.pool;
