/** Tests of system events and their subscribers. */
package dev.casty.tests.events;
