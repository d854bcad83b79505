/** Generates an application, and the edits that a developer saves while working on it. */
package dev.casty.tests.editors.edits;
