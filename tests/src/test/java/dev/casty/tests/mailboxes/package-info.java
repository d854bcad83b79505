/** Tests of bounded mailboxes. */
package dev.casty.tests.mailboxes;
