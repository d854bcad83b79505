/** Writes HTTP responses: problem details for failed asks, server-sent events and the dashboard's pages. */
@NullMarked
package dev.casty.spring.web;

import org.jspecify.annotations.NullMarked;
