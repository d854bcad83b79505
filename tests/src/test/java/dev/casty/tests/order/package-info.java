/** Tests of message ordering, and of memory visibility between handlers. */
package dev.casty.tests.order;
