/** Abstract models of the transaction protocol, which are explored exhaustively. They share no code with the runtime. */
@NullMarked
package dev.casty.tests.transactions.protocol;

import org.jspecify.annotations.NullMarked;
