/** Tests of message dispatch to handlers. */
package dev.casty.tests.dispatch;
