/** The dashboard's HTTP layer: server, access control, routing and static files. */
@NullMarked
package dev.casty.dashboard.web;

import org.jspecify.annotations.NullMarked;
