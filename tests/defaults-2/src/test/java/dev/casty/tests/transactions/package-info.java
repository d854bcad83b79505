/** Tests of transactions whose participants have version 2 of the defaults. */
@NullMarked
package dev.casty.tests.transactions;

import org.jspecify.annotations.NullMarked;
