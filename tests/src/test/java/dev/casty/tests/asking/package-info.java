/** Tests of asks and replies, covering every way an ask can end. */
package dev.casty.tests.asking;
