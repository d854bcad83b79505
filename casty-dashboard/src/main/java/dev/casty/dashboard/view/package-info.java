/** Computes the JSON data that the dashboard's page displays. */
@NullMarked
package dev.casty.dashboard.view;

import org.jspecify.annotations.NullMarked;
