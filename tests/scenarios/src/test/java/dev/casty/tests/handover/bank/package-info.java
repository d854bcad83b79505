/** The application that is deployed. It must also compile with the previous release, and uses no other test code. */
package dev.casty.tests.handover.bank;
