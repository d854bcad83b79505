/** An abstract model of the transaction protocol, which is explored exhaustively. It shares no code with the runtime. */
@NullMarked
package dev.casty.tests.transactions.protocol;

import org.jspecify.annotations.NullMarked;
