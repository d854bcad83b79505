/**
 * The {@code live} commands, which inspect and repair a running system. They are clients of the dashboard's HTTP API,
 * which authorizes and logs each repair.
 */
@NullMarked
package dev.casty.journal.tool.live;

import org.jspecify.annotations.NullMarked;
