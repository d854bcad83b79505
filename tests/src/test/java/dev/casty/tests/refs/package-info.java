/** Tests of refs: narrowing, unions, and refs stored in a durable state. */
package dev.casty.tests.refs;
