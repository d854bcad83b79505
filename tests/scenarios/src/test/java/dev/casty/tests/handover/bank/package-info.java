/** The application that is deployed. It must also compile with Preview 5, and uses no other test code. */
package dev.casty.tests.handover.bank;
