/** The parts that all generated applications share: the repositories of their projections, and their Spring context. */
@NullMarked
package dev.casty.tests.reports.application;

import org.jspecify.annotations.NullMarked;
