/** The application that is deployed. It must also compile with release 264ef35a, and uses no other test code. */
package dev.casty.tests.handover.bank;
